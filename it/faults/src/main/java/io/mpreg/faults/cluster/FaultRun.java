package io.mpreg.faults.cluster;

import io.mpreg.bench.Await;
import io.mpreg.faults.load.FlowArrivals;
import io.mpreg.faults.load.RecordedFlow;
import io.mpreg.faults.load.RecordedLoad;
import io.mpreg.faults.load.ReplicatedFlow;
import io.mpreg.faults.once.OnceLoad;
import io.mpreg.faults.rig.Fault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.DeliveryAudit;
import io.mpreg.history.StreamAudit;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Faults of a rig under all flows of the recorded loads, one fault at a time. */
final class FaultRun implements AutoCloseable {
    /** The rounds after which the durable names are read, long before they are full. */
    private static final int ROUNDS_BETWEEN_RESTS = 10;

    /** The length of a cut or pause from which a pair must fail over. */
    private static final Duration LONG_HOLD = Duration.ofSeconds(5);

    private final Rig rig;
    private final DeliveryAudit audit;
    private final RecordedLoad load;
    private final OnceLoad once;
    private int rounds;
    private String phase = "start";

    /** Starts the servers. */
    FaultRun(Rig rig, int rate, long seed) throws IOException, InterruptedException {
        this(rig, rate, seed, new DeliveryAudit(), List.of());
    }

    /** Starts the servers, for a load with further flows that record in an audit. */
    FaultRun(Rig rig, int rate, long seed, DeliveryAudit audit, List<RecordedFlow> further)
            throws IOException, InterruptedException {
        this.audit = audit;
        this.rig = rig;
        RecordedLoad.checkRate(rate);
        rig.makeWhole();
        List<RecordedFlow> flows = new ArrayList<>(further);
        flows.addAll(RecordedLoad.allFlows(rig, audit, seed));
        load = new RecordedLoad(rig, audit, flows, rate);
        once = new OnceLoad(rig, seed);
    }

    /** Starts the load. */
    void start() throws InterruptedException {
        audit.phase(phase);
        load.start();
        once.start();
    }

    /**
     * Strikes a node, and waits until the cluster is whole and all flows run again.
     *
     * @param hold the length of a cut or pause. After the end of a process, the time for which the
     *     restarted node takes clients before it reaches the others
     * @return the name of the round
     */
    String round(Fault fault, RigNode victim, Duration hold)
            throws IOException, InterruptedException {
        phase = "round " + ++rounds + ", " + fault.label() + " of " + victim;
        // Without a rest, a wipe would excuse the losses of the rounds before it.
        if (fault == Fault.WIPE || rounds % ROUNDS_BETWEEN_RESTS == 0) {
            load.rest(victim);
            load.resume();
            load.awaitTraffic();
        }
        audit.phase(phase);
        load.disturb(detachedBy(fault, victim));
        once.disturb();
        rig.strike(fault, victim);
        if (fault == Fault.WIPE) {
            load.diskLost();
        }
        if (needsTakeover(fault, hold)) {
            RigNode holder = rig.awaitTakeover();
            Await.until(
                    () -> "sends that " + holder + " confirms alone",
                    () -> ReplicatedFlow.confirmsAt(load.client(holder), rig.plan().replicas()));
        }
        // One of two nodes that starts alone may serve on provisional definitions.
        if (fault.endsProcess() && !hold.isZero() && rig.plan().replicas() > 1) {
            rig.startCutOff(victim);
        }
        TimeUnit.MILLISECONDS.sleep(hold.toMillis());
        rig.makeWhole();
        recover();
        return phase;
    }

    /**
     * Stops all nodes in order, starts them again after an outage, and waits until all flows run.
     *
     * @return the name of the round
     */
    String stopAll(Duration outage) throws IOException, InterruptedException {
        phase = "round " + ++rounds + ", stop of all nodes";
        audit.phase(phase);
        load.disturb(rig.nodes());
        once.disturb();
        once.allStopping();
        rig.stop(rig.nodes());
        TimeUnit.MILLISECONDS.sleep(outage.toMillis());
        rig.makeWhole();
        once.allStarted();
        recover();
        return phase;
    }

    private boolean needsTakeover(Fault fault, Duration hold) {
        return rig.plan().hasWitness()
                && fault != Fault.CUT_LINK
                && fault != Fault.DAMAGE
                && (fault.endsProcess() || hold.compareTo(LONG_HOLD) >= 0);
    }

    private void recover() throws InterruptedException {
        long whole = System.nanoTime();
        load.recover();
        once.recover(whole);
    }

    /** Waits until each flow of messages has delivered one that is sent from now on. */
    void awaitTraffic() throws InterruptedException {
        load.awaitTraffic();
    }

    /** Returns the nodes whose consumers may lose their queues. */
    private List<RigNode> detachedBy(Fault fault, RigNode victim) {
        if (fault == Fault.CUT_LINK) {
            return List.of();
        }
        // Either node of a pair may be excluded, and a queue without replicas fails with its owner.
        boolean all =
                fault == Fault.CUT_PAIR
                        || (rig.plan().hasWitness() && fault.keepsServing())
                        || (rig.plan().replicas() == 1 && fault != Fault.STOP);
        return all ? rig.nodes() : List.of(victim);
    }

    /** Ends the load, waits for its messages, and returns the queues that do not become empty. */
    Map<String, String> drain() throws InterruptedException {
        RigNode first = rig.nodes().get(0);
        once.finish();
        load.rest(first);
        Map<String, String> backlog = new TreeMap<>(FlowArrivals.awaitEmpty(first, ""));
        if (rig.far().isPresent()) {
            backlog.putAll(FlowArrivals.awaitEmpty(rig.far().get(), ""));
        }
        return backlog;
    }

    DeliveryAudit.Findings findings() {
        return audit.check();
    }

    /** Returns the name of the latest round. */
    String phase() {
        return phase;
    }

    OnceLoad once() {
        return once;
    }

    long unhandled() {
        return load.unhandled();
    }

    List<StreamAudit> streams() {
        return load.streams();
    }

    @Override
    public void close() {
        once.close();
        load.close();
    }
}
