package io.mpreg.faults.load;

import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.DeliveryAudit;
import java.util.ArrayList;
import java.util.List;

/**
 * A timer on every node: each job is sent EXACTLY_ONCE from all nodes with the same dedupe id. The
 * sends create their queues, and new names keep coming.
 */
final class JobFlow implements RecordedFlow {
    private static final int JOBS_PER_NAME = 100;

    /** The number of the latest queues that take turns, so that most sends meet an existing one. */
    private static final int IN_USE = 3;

    private final DeliveryAudit audit;
    private final List<Receiver> queues = new ArrayList<>();
    private final boolean pair;
    private boolean disturbed;
    private int jobs;

    JobFlow(Rig rig, DeliveryAudit audit) {
        this.audit = audit;
        this.pair = rig.nodes().size() == 2 && !rig.plan().hasWitness();
    }

    @Override
    public void create(AuditedClient client) {
        // The sends do that.
    }

    @Override
    public List<Receiver> receivers() {
        return List.copyOf(queues);
    }

    @Override
    public void connected(AuditedClient client) {
        queues.forEach(client::attachWhenPossible);
    }

    @Override
    public void send(List<AuditedClient> clients) {
        // Two nodes that lose each other may both create a new name, and both run its jobs.
        boolean fresh = jobs >= queues.size() * JOBS_PER_NAME && !(pair && disturbed);
        if (fresh) {
            queues.add(Receiver.queue("jobs." + queues.size(), 1));
        }
        int age = fresh ? 0 : jobs % Math.min(IN_USE, queues.size());
        Receiver queue = queues.get(queues.size() - 1 - age);
        jobs++;
        int number = audit.sending(List.of(queue.label()));
        for (AuditedClient client : clients) {
            if (client.hasRoom(queue.name())) {
                var unused = client.sendOnce(number, queue);
            }
            if (fresh) {
                client.attachWhenPossible(queue);
            }
        }
    }

    @Override
    public void disturbed(RigNode node) {
        disturbed = true;
    }

    @Override
    public void recovered() {
        disturbed = false;
    }

    @Override
    public boolean flowsSince(int number) {
        return queues.stream().anyMatch(queue -> audit.newestReceived(queue.label()) >= number);
    }
}
