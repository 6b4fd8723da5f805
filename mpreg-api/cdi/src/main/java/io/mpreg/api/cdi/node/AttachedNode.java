package io.mpreg.api.cdi.node;

import io.mpreg.api.Attachment;
import io.mpreg.api.MpregClient;
import io.mpreg.api.spi.MpregNode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node that the application has found.
 *
 * @param client the client of the node
 * @param attachment the kind of attachment
 * @param node the node itself, if the API classes are shared
 */
public record AttachedNode(MpregClient client, Attachment attachment, Optional<MpregNode> node) {

    /** Returns whether the client calls the given node directly. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    boolean leadsTo(Optional<MpregNode> other) {
        return node.isPresent() && other.isPresent() && node.get() == other.get();
    }

    /**
     * Returns whether both are one attachment. Attaching to the same node again makes a new one.
     */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    public boolean isSame(@Nullable AttachedNode other) {
        return this == other;
    }
}
