package io.mpreg.engine.admin.inquiry;

import java.util.List;
import java.util.stream.IntStream;

/** The last values of one figure, all zero at first. Not thread-safe. */
final class Curve {
    private final float[] points;
    private int next;

    Curve(int length) {
        points = new float[length];
    }

    void add(double value) {
        points[next] = (float) value;
        next = (next + 1) % points.length;
    }

    /** Returns up to {@code count} of the newest values, oldest first. */
    List<Double> last(long count) {
        return IntStream.range((int) Math.max(0, points.length - count), points.length)
                .mapToObj(i -> Row.rounded(points[(next + i) % points.length]))
                .toList();
    }
}
