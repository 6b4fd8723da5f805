package io.mpreg.engine.session.core;

import io.mpreg.api.Headers;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.Publication;

/**
 * Sets the principal header on a client's messages, discarding any value that the client supplied.
 *
 * @param principal the authenticated user's name; empty if anonymous
 */
public record PrincipalHeader(String principal) {

    @SuppressWarnings("ReferenceEquality") // unchanged headers are the same object
    public Publication stamp(Publication publication) {
        Headers signed = stamp(publication.headers());
        return signed == publication.headers() ? publication : publication.headers(signed);
    }

    @SuppressWarnings("ReferenceEquality") // unchanged headers are the same object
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
