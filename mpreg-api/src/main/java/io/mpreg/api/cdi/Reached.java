package io.mpreg.api.cdi;

import io.mpreg.api.Attachment;
import io.mpreg.api.MpregClient;
import io.mpreg.api.spi.MpregNode;
import java.util.Optional;

/**
 * A node that the application has found.
 *
 * @param client the client of the node
 * @param way the kind of attachment
 * @param node the node itself, if the API classes are shared
 */
record Reached(MpregClient client, Attachment way, Optional<MpregNode> node) {

    /** Returns whether the client calls the given node directly. */
    boolean leadsTo(Optional<MpregNode> other) {
        return node.isPresent() && other.isPresent() && node.get() == other.get();
    }
}
