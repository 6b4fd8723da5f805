package io.mpreg.engine.route;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.engine.gate.DataSources;
import io.mpreg.engine.gate.Permissions;

/**
 * Redacts control events for users who may not see other users' data: the topic stays, and the
 * payload is removed. Events about a user's own messages and calls name that user in the header
 * {@link Headers#PRINCIPAL}, and are shown in full.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class ControlView {

    private static final Payload NOTHING = Payload.json("{}");

    private ControlView() {}

    /** Returns whether a reader must not get a message, even without its payload. */
    public static boolean hides(UnifiedMessage message, Permissions reader) {
        return !reader.isUnrestricted()
                && DataSources.hidesEvent(reader, message.topic(), message.headers());
    }

    /** Returns a message as a reader sees it. */
    public static UnifiedMessage of(UnifiedMessage message, Permissions reader) {
        if (reader.isUnrestricted() || !message.topic().isControl()) {
            return message;
        }
        return DataSources.readsEvent(reader, message.topic(), message.headers(), message.payload())
                ? message
                : message.with(NOTHING, message.headers().without(Headers.PRINCIPAL));
    }

    /** Returns the headers of an event, with its correlation id and user. */
    public static Headers headers(String correlationId, String principal) {
        Headers headers = Headers.of(Headers.CORRELATION_ID, correlationId);
        return principal.isEmpty() ? headers : headers.with(Headers.PRINCIPAL, principal);
    }
}
