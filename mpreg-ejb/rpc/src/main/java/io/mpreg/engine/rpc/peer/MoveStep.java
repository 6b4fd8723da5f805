package io.mpreg.engine.rpc.peer;

import io.mpreg.api.Payload;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.concurrent.CompletableFuture;

/**
 * One step of a request's move to another store, as its source sends it.
 *
 * @param attempt the number that the steps of one try share
 * @param sentAt the time by the source's clock
 * @param uncertainUntil the time until which a former owner may have started commands
 * @param record the request, one of its facts, its result or a block; JSON null for the other kinds
 */
public record MoveStep(
        Kind kind,
        String requestId,
        long attempt,
        long sentAt,
        long uncertainUntil,
        Payload record) {

    /** The steps in their order. Their names are part of the protocol. */
    public enum Kind {
        /** The target begins to collect the events of a request, and gives up any earlier try. */
        OFFER,
        /** The target stores a fact, which is litter without its request. */
        FACT,
        /** The target stores the request, and runs it. */
        ADOPT,
        /** The source has removed the request, so the target may forget it in its turn. */
        RELEASE,
        /** The only step for a request that has ended. */
        RESULT,
        /** The only step for a block of the archive. */
        ARCHIVE
    }

    /** The answers. Their names are part of the protocol. */
    public enum Answer {
        /** The target does not have the request, and takes the next step. */
        CONTINUE,
        /** The target has the request. */
        TAKEN,
        /** The target does not have the request, and is full or has another of its id. */
        REFUSED
    }

    /** The other stores of a cluster. Each is named by its node, or is {@link #REPLICATED}. */
    public interface Stores {

        /** The name of the replicated store. */
        String REPLICATED = "";

        /** Sends a step once. After a failure its effect is unknown. */
        CompletableFuture<Answer> send(String store, MoveStep step);

        /** Returns whether the cluster has forgotten the node of a store. */
        boolean isForgotten(String store);
    }

    public void write(BinaryWriter out) {
        out.text(kind.name())
                .text(requestId)
                .fixed(attempt)
                .fixed(sentAt)
                .number(uncertainUntil)
                .text(record.contentType())
                .sized(record.bytes());
    }

    public static MoveStep read(BinaryReader in) {
        return new MoveStep(
                Kind.valueOf(in.text()),
                in.text(),
                in.fixed(),
                in.fixed(),
                in.number(),
                new Payload(in.text(), in.sized()));
    }
}
