package io.mpreg.engine.admin.inquiry;

import io.mpreg.wire.form.Form;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The recent values of some figures, oldest first.
 *
 * @param step the time between two points
 * @param endsAt the time of the last point
 */
public record Curves(Duration step, Instant endsAt, Map<String, List<Double>> series) {
    public static final Form<Curves> FORM = Form.of(Curves.class);

    /**
     * Adds up the curves of several members. They are aligned at their ends, because clocks may
     * differ.
     */
    public static Curves sum(List<Curves> members) {
        Curves first = members.get(0);
        Map<String, List<Double>> series = new LinkedHashMap<>();
        for (String name : first.series.keySet()) {
            List<List<Double>> curves =
                    members.stream().map(member -> member.points(name)).toList();
            double[] sum = new double[curves.stream().mapToInt(List::size).max().orElse(0)];
            for (List<Double> curve : curves) {
                for (int i = 0; i < curve.size(); i++) {
                    sum[sum.length - curve.size() + i] += curve.get(i);
                }
            }
            series.put(name, Arrays.stream(sum).mapToObj(Row::rounded).toList());
        }
        return new Curves(first.step, first.endsAt, series);
    }

    public List<Double> points(String figure) {
        return series.getOrDefault(figure, List.of());
    }
}
