package io.mpreg.faults.load;

import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.DeliveryAudit;
import io.mpreg.history.StreamAudit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Sends with ordering keys from every node to a stream, which every node reads in all its groups
 * and by pages. A stream without replicas may begin anew after the loss of a disk, so one with a
 * new name follows it.
 *
 * <p>Just before each fault, one group of a trimmed stream is sought backwards, and the other loses
 * its only consumer until the cluster is whole again.
 */
final class StreamFlow implements RecordedFlow {
    private static final int HOT_KEYS = 8;

    /** So many that a backlog of such messages goes in blocks. */
    private static final int KEYS = 1_000;

    private final Rig rig;
    private final DeliveryAudit audit;
    private final int replicas;
    private final boolean trimmed;
    private final Random random;
    private final List<AuditedStream> streams = new CopyOnWriteArrayList<>();
    private final List<AuditedClient> clients = new ArrayList<>();
    private @Nullable AuditedClient betweenFaults;
    private boolean replacing;

    StreamFlow(Rig rig, DeliveryAudit audit, int replicas, boolean trimmed, long seed) {
        this.rig = rig;
        this.audit = audit;
        this.replicas = replicas;
        this.trimmed = trimmed;
        this.random = new Random(seed);
    }

    @Override
    public void create(AuditedClient client) {
        add(client.node());
        recovered();
    }

    private void add(RigNode node) {
        String name =
                (trimmed ? "trimmed." : "stream.")
                        + (replicas > 1 ? "replicated" : "single" + streams.size());
        streams.add(new AuditedStream(node, name, replicas, trimmed));
    }

    private AuditedStream current() {
        return streams.get(streams.size() - 1);
    }

    @Override
    public List<Receiver> receivers() {
        return streams.stream().flatMap(stream -> stream.groups().stream()).toList();
    }

    @Override
    public void connected(AuditedClient client) {
        clients.removeIf(earlier -> !earlier.isOpen());
        clients.add(client);
        streams.forEach(stream -> stream.consume(client));
    }

    @Override
    public void send(List<AuditedClient> open) {
        if (!replacing) {
            for (AuditedClient client : open) {
                current()
                        .send(
                                client,
                                "k" + random.nextInt(random.nextInt(8) == 0 ? HOT_KEYS : KEYS));
                current().readOn(client);
            }
        }
    }

    @Override
    public boolean flowsSince(int number) {
        return current().flowsSince(number, rig.nodes());
    }

    @Override
    public void rest(RigNode reader) throws InterruptedException {
        current().rest(reader);
    }

    @Override
    public void beforeFault() {
        if (trimmed) {
            close();
            current().seekBack(anyNode(), random);
        }
    }

    private RigNode anyNode() {
        return rig.nodes().get(random.nextInt(rig.nodes().size()));
    }

    @Override
    public void diskLost() {
        if (replicas == 1) {
            current().offsets().diskLost();
            replacing = true;
        }
    }

    @Override
    public void recovered() {
        if (replacing) {
            add(rig.nodes().get(0));
            clients.forEach(current()::consume);
            replacing = false;
        }
        if (trimmed) {
            AuditedClient client = new AuditedClient(anyNode(), audit);
            betweenFaults = client;
            streams.forEach(stream -> stream.consumeSecond(client));
        }
    }

    @Override
    public List<StreamAudit> streams() {
        return streams.stream().map(AuditedStream::offsets).toList();
    }

    @Override
    public String name() {
        return "StreamFlow of " + current().groups().get(0).name();
    }

    @Override
    public void close() {
        if (betweenFaults != null) {
            betweenFaults.close();
        }
    }
}
