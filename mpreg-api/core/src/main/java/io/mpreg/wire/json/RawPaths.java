package io.mpreg.wire.json;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The places in a document whose values a reader keeps as {@link RawJson}, so that payloads pass
 * byte by byte.
 *
 * <p>A path is field names with dots between them. {@code *} stands for every field of an object or
 * every item of an array. Other arrays need no step: {@code messages.payload} is the payload of
 * each message.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class RawPaths {

    static final RawPaths NONE = new RawPaths();

    private static final String EVERY = "*";

    private final Map<String, RawPaths> fields = new HashMap<>();
    private List<String> paths = List.of();
    private boolean raw;

    private RawPaths() {}

    /** Creates the places of these paths. */
    public static RawPaths of(String... paths) {
        RawPaths root = new RawPaths();
        root.paths = List.of(paths);
        for (String path : paths) {
            RawPaths place = root;
            for (String step : path.split("\\.", -1)) {
                place = place.fields.computeIfAbsent(step, name -> new RawPaths());
            }
            place.raw = true;
        }
        return root;
    }

    /** Returns these places and those of more paths. */
    public RawPaths and(String... more) {
        return of(Stream.concat(paths.stream(), Stream.of(more)).toArray(String[]::new));
    }

    boolean isRaw() {
        return raw;
    }

    RawPaths field(String name) {
        RawPaths named = fields.get(name);
        return named != null ? named : fields.getOrDefault(EVERY, NONE);
    }

    RawPaths item() {
        return fields.getOrDefault(EVERY, this);
    }
}
