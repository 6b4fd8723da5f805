package io.mpreg.engine.federation.durable;

import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.core.StateLog;
import io.mpreg.engine.federation.protocol.InterestSummary;
import io.mpreg.engine.federation.protocol.RemoteCluster;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/**
 * The stored names of the other clusters' queues. Without them, a send after a restart without a
 * link would create the queue here, which would get all later sends too.
 *
 * <p><b>Threads.</b> Confined to the store loop.
 */
public final class RemoteQueueNames {
    private record Holder(String cluster, List<String> queues) {
        static Holder read(BinaryReader in) {
            return new Holder(in.text(), in.list(BinaryReader::text));
        }

        RemoteCluster unreachable() {
            return RemoteCluster.unknown(cluster)
                    .with(new InterestSummary(0, List.of(), List.of(), queues, List.of()));
        }
    }

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final StateLog log;
    private List<Holder> holders = List.of();
    private boolean storing;

    private RemoteQueueNames(FederationHost host, ClusterDirectory directory) {
        this.host = host;
        this.directory = directory;
        log = new StateLog(host, "queues", this::encode);
        log.replay(record -> holders = BinaryReader.record(record).list(Holder::read));
    }

    /** Adds the stored names to a directory, and stores its later changes. */
    public static void keep(FederationHost host, ClusterDirectory directory) {
        RemoteQueueNames kept = new RemoteQueueNames(host, directory);
        directory.update(kept.holders.stream().map(Holder::unreachable).toList());
        directory.onChange(host.storeLoop.coalescing(kept::store));
    }

    private void store() {
        List<Holder> now =
                directory.table().clusters().stream()
                        .map(cluster -> new Holder(cluster.name(), cluster.summary().queues()))
                        .filter(holder -> !holder.queues.isEmpty())
                        .toList();
        if (!storing && !now.equals(holders)) {
            holders = now;
            storing = true;
            log.replace()
                    .whenCompleteAsync(
                            (stored, failure) -> {
                                if (failure != null) {
                                    host.events.warn(
                                            "the queue names of other clusters were not stored",
                                            FederationHost.typed(failure));
                                }
                                storing = false;
                                store();
                            },
                            host.storeLoop);
        }
    }

    private byte[] encode() {
        return BinaryWriter.record(
                out -> out.list(holders, (one, to) -> to.text(one.cluster).texts(one.queues)));
    }
}
