package io.mpreg.engine.pubsub.publish;

import io.mpreg.api.Headers;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.topic.TopicName;

/**
 * A publication that has passed the gate. Later publications of its burst that differ only in their
 * id and payload need no other check than that of their size.
 *
 * @param topic the validated topic
 * @param headers the headers with those of the publisher's thread
 */
record AdmittedPublication(
        ClientContext context, Publication publication, TopicName topic, Headers headers) {

    /** Returns whether the checks of this publication hold for another one. */
    @SuppressWarnings("ReferenceEquality") // the decoder repeats objects, and a miss is harmless
    boolean covers(ClientContext by, Publication next) {
        return by == context
                && next.topic() == publication.topic()
                && next.headers() == publication.headers()
                && next.timeToLive().isEmpty()
                && next.requiredAcks() == 1;
    }
}
