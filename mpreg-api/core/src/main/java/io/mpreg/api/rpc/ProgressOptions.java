package io.mpreg.api.rpc;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The topic, pace and data of a request's progress events.
 *
 * <pre>{@code
 * request.progress(ProgressOptions.on("jobs.17").every(Duration.ofMillis(250)).metadata("order", 17))
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable if the metadata are.
 *
 * @param topic the prefix that replaces the control topics: the caller publishes {@code
 *     <topic>.command.<name>.<event>} and {@code <topic>.level.<n>.<event>}, and needs the right to
 * @param every the interval at which a silent command's progress is repeated, at least 10 ms; empty
 *     for the node's default
 * @param metadata the field {@code metadata} of every event, at most 16 KiB as JSON
 * @since 0.2
 */
public record ProgressOptions(
        Optional<String> topic, Optional<Duration> every, Map<String, @Nullable Object> metadata) {

    /** The control topics at the node's pace, without metadata. */
    public static final ProgressOptions DEFAULTS =
            new ProgressOptions(Optional.empty(), Optional.empty(), Map.of());

    public ProgressOptions {
        Objects.requireNonNull(topic, "topic");
        Objects.requireNonNull(every, "every");
        metadata = Collections.unmodifiableMap(new LinkedHashMap<>(metadata));
    }

    /** Creates options for events below a topic of the application. */
    public static ProgressOptions on(String topic) {
        return new ProgressOptions(Optional.of(topic), Optional.empty(), Map.of());
    }

    /** Returns a copy with another interval. */
    public ProgressOptions every(Duration interval) {
        return new ProgressOptions(topic, Optional.of(interval), metadata);
    }

    /** Returns a copy with one more entry of metadata. */
    public ProgressOptions metadata(String name, @Nullable Object value) {
        Map<String, @Nullable Object> more = new LinkedHashMap<>(metadata);
        more.put(name, value);
        return new ProgressOptions(topic, every, more);
    }
}
