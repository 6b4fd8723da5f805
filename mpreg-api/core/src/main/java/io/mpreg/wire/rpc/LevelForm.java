package io.mpreg.wire.rpc;

import io.mpreg.api.Value;
import io.mpreg.api.rpc.LevelResult;
import io.mpreg.wire.Payloads;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of one request's intermediate results, level by level.
 *
 * <p>The command outcomes already contain every value, so this form is limited: 1 MiB for {@code
 * results} of all levels together, and 1 MiB for {@code accumulated}. {@code omitted} lists the
 * results that were left out, and {@code truncated} marks a level without {@code accumulated}.
 *
 * <p>Not thread-safe.
 */
public final class LevelForm {

    private static final long MAX_BYTES = 1 << 20;
    private static final int ENTRY = 4;

    private long results = MAX_BYTES;
    private long accumulated = MAX_BYTES;

    /** Writes the next level. */
    public Map<String, @Nullable Object> of(LevelResult level) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put("level", level.level());
        List<String> omitted = new ArrayList<>(0);
        object.put("results", results(level.results(), omitted));
        if (!omitted.isEmpty()) {
            object.put("omitted", omitted);
        }
        if (fits(level.accumulated())) {
            object.put("accumulated", ResultForm.values(level.accumulated()));
        } else {
            object.put("truncated", true);
        }
        object.put("completedLevels", level.completedLevels());
        object.put("totalLevels", level.totalLevels());
        object.put("progress", level.progress());
        object.put("elapsedMs", Math.round(level.elapsedMs()));
        return object;
    }

    private Map<String, Object> results(Map<String, Value> values, List<String> omitted) {
        Map<String, Object> object = new LinkedHashMap<>();
        values.forEach(
                (name, value) -> {
                    long size = size(name, value);
                    if (size <= results) {
                        results -= size;
                        object.put(name, Payloads.toFrame(value.payload()));
                    } else {
                        omitted.add(name);
                    }
                });
        return object;
    }

    private boolean fits(Map<String, Value> values) {
        long left = accumulated;
        for (Map.Entry<String, Value> entry : values.entrySet()) {
            left -= size(entry.getKey(), entry.getValue());
            if (left < 0) {
                // Later levels accumulate even more, so they cannot fit either.
                accumulated = 0;
                return false;
            }
        }
        accumulated = left;
        return true;
    }

    private static long size(String name, Value value) {
        return ENTRY + name.length() + (long) value.payload().weight();
    }
}
