package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.wire.form.Form;
import java.util.List;

/**
 * The acknowledgements of a transaction in one queue, with the store that holds them. A coordinator
 * stores it as it is, because the queue may have another home when the transaction ends.
 *
 * @param store the store, in a notation that only the queues read
 */
public record HoldPart(String queue, String store, List<Acknowledgement> acknowledgements) {

    /** The stored form. The names of the components must not change. */
    public static final Form<HoldPart> FORM = Form.of(HoldPart.class);

    /** The store of the coordinating node itself, which has its notes too. */
    public static final String OWN = "";

    /** The start of the store of a node, as other nodes name it. */
    public static final String NODE = "node ";

    public HoldPart {
        acknowledgements = List.copyOf(acknowledgements);
    }

    /** Returns whether the hold goes to the coordinator's own store, behind its earlier writes. */
    public boolean isOwn() {
        return store.equals(OWN);
    }

    /** Returns the part as another coordinator than the one on a node needs it. */
    public HoldPart awayFrom(String node) {
        return isOwn() ? new HoldPart(queue, NODE + node, acknowledgements) : this;
    }
}
