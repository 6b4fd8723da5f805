package io.mpreg.client.link;

import io.mpreg.api.Attachment;
import java.util.concurrent.CompletionStage;

/** Opens links to a node, one after the other. */
public interface Connector {

    /** Opens a link. The stage fails if the node cannot be reached. */
    CompletionStage<Link> open(Link.Inbound inbound);

    Attachment attachment();

    /** Returns the destination, for logs and error texts. */
    String target();

    /** Gives up the work for a link that is no longer wanted. No link is opened afterwards. */
    default void cancel() {}
}
