package io.mpreg.wire.bin;

import io.mpreg.api.Ulid;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last subscription message written to a frame, which the next one may refer to.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class LastWrittenPush {

    private List<String> subscriptions = List.of();
    private @Nullable PushedMessage message;

    void set(List<String> to, PushedMessage last) {
        subscriptions = to;
        message = last;
    }

    /** Returns whether the next message has the same subscriptions, topic and headers. */
    boolean isLike(List<String> to, PushedMessage next) {
        PushedMessage last = message;
        return last != null
                && last.topic().equals(next.topic())
                && last.headers().equals(next.headers())
                && subscriptions.equals(to);
    }

    /** Returns whether the next message has the following id and the same timestamp. */
    boolean isBefore(PushedMessage next) {
        PushedMessage last = message;
        if (last == null) {
            return false;
        }
        Ulid before = last.id();
        Ulid id = next.id();
        return before.high() == id.high()
                && before.low() + 1 == id.low()
                && before.low() != -1
                && last.millis() == next.millis();
    }
}
