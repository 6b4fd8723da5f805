package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.engine.queue.cluster.protocol.OwnerFrames;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.store.RecordForms;
import io.mpreg.wire.bin.BinaryReader;
import java.util.Comparator;

/**
 * A node's announcement that it holds a queue.
 *
 * @param leaving true while the queue moves to another node
 */
record QueueClaim(String node, StoredQueue definition, boolean replicated, boolean leaving) {
    /**
     * The order in which every node picks the queue that survives a merge. No message may become
     * less durable.
     */
    static final Comparator<QueueClaim> PRECEDENCE =
            Comparator.comparing(QueueClaim::leaving)
                    .thenComparing(claim -> claim.definition.settings().durability())
                    .thenComparingLong(claim -> claim.definition.created())
                    .thenComparing(QueueClaim::node);

    byte[] toBytes() {
        return OwnerFrames.write(
                out ->
                        OwnerFrames.putBytes(out.text(node), RecordForms.bytes(definition))
                                .octet(replicated ? 1 : 0)
                                .octet(leaving ? 1 : 0));
    }

    static QueueClaim of(byte[] bytes) {
        BinaryReader in = OwnerFrames.read(bytes);
        return new QueueClaim(
                in.text(),
                RecordForms.queue(OwnerFrames.bytes(in)),
                in.octet() != 0,
                in.octet() != 0);
    }
}
