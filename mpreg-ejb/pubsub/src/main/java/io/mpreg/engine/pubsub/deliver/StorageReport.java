package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The outcomes of a guaranteed publication on one node, for the publisher's node.
 *
 * @param duplicate whether the node knew the message's id
 */
public record StorageReport(List<Outcome> outcomes, boolean duplicate) {
    /** The report of a node that stores nothing. */
    public static final StorageReport NOTHING = new StorageReport(List.of(), false);

    /** The kinds of places that store or refuse a message. */
    public enum Place {
        QUEUE,
        DURABLE_NAME,
        NODE
    }

    /**
     * The outcome at one place.
     *
     * @param failure null if the message is stored
     */
    public record Outcome(Place place, String name, @Nullable MpregException failure) {}

    /** Creates the report of a node that refused the message or did not answer. */
    public static StorageReport failed(String node, MpregException why) {
        return new StorageReport(List.of(new Outcome(Place.NODE, node, why)), false);
    }

    /** Returns the report on the write of a listener, which never fails. */
    public static CompletionStage<StorageReport> of(String node, CompletionStage<?> write) {
        return write.handle(
                (done, refusal) ->
                        refusal == null ? NOTHING : failed(node, ErrorCodec.typed(refusal)));
    }
}
