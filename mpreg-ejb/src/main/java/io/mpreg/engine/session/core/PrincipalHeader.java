package io.mpreg.engine.session.core;

import io.mpreg.api.Headers;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.Publication;

/**
 * Puts the name of a session's user on what it sends, and takes off any other.
 *
 * @param principal the user, as the server has authenticated them; empty for nobody
 */
public record PrincipalHeader(String principal) {

    public Publication stamp(Publication publication) {
        Headers signed = stamp(publication.headers());
        return signed == publication.headers() ? publication : publication.headers(signed);
    }

    public QueueMessage stamp(QueueMessage message) {
        Headers signed = stamp(message.headers());
        return signed == message.headers() ? message : message.headers(signed);
    }

    private Headers stamp(Headers headers) {
        if (!principal.isEmpty()) {
            return headers.with(Headers.PRINCIPAL, principal);
        }
        return headers.values().isEmpty() ? headers : headers.without(Headers.PRINCIPAL);
    }
}
