package io.mpreg.ledger;

import io.mpreg.ledger.Aim.Shot;
import io.mpreg.ledger.StageGate.Hold;
import io.mpreg.ledger.app.ProcessDesk.Order;
import io.mpreg.ledger.app.ProcessRow;
import io.mpreg.ledger.app.ProcessRow.Event;
import io.mpreg.ledger.app.ProcessStage;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The processes of a run, and the events that are aimed at their changes of stage. */
final class ProcessTraffic {

    static final String TABLE =
            "CREATE TABLE process_rows (seq BIGINT "
                    + SqlFlavour.IDENTITY
                    + ", kind VARCHAR(20), id BIGINT, stage INT, slot INT, amount INT)";

    /** The processes that start together. */
    private static final int WAVE = 2;

    /** The number of shapes. A hundred times the id of a process must fit a long. */
    private static final long SEEDS = 1_000_000_000_000L;

    /** The waves after which an event that has never met a change of stage is given up. */
    private static final int MOST_WAVES = 30;

    /** One in so many chances is taken for a cancellation that no run demands. */
    private static final int RARELY = 25;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    /** The signal for one stage. */
    private record Signal(long process, int stage) {}

    private final Site site;
    private final Tables tables;
    private final StageGate gate;
    private final Consumer<String> schedule;
    private final Random random;
    private final Set<Signal> sent = new HashSet<>();
    private final List<Aim> wanted = new ArrayList<>();
    private final Map<Aim, Integer> hits = new HashMap<>();
    private final List<Violation> unfinished = new ArrayList<>();
    private Version version;
    private long last;

    /** The id up to which all processes have ended. */
    private long ended;

    /**
     * Prepares the processes of a run.
     *
     * @param seed decides the events and the shape of the first process; the next have the next
     *     seeds
     */
    ProcessTraffic(Site site, Tables tables, StageGate gate, long seed, Consumer<String> schedule) {
        this.site = site;
        this.tables = tables;
        this.gate = gate;
        this.schedule = schedule;
        random = new Random(seed);
        version = site.firstVersion();
        last = Math.floorMod(seed, SEEDS) * ProcessStage.FAMILY;
    }

    /** Returns how often each event has met a planning step that was held, since the last call. */
    Map<Aim, Integer> takeHits() {
        Map<Aim, Integer> taken = Map.copyOf(hits);
        hits.clear();
        return taken;
    }

    /** Tries to start a process. The database knows whether it counts. Any thread may call this. */
    synchronized void offer(int node) {
        last += ProcessStage.FAMILY;
        if (site.hasProcesses()) {
            gives(node, Order.START, last, 0);
        }
    }

    void offerWave(int size) {
        for (int i = 0; i < size; i++) {
            offer(anyNode());
        }
    }

    /**
     * Runs processes until each {@link Aim} has met a change of stage.
     *
     * @param atLeast the least number of processes, which start together
     * @param deployed the version that a redeployment installs again
     * @return a violation for each event that never has
     */
    List<Violation> aim(int atLeast, Version deployed) throws Exception {
        version = deployed;
        wanted.addAll(Aim.ALL);
        Collections.shuffle(wanted, random);
        int waves = 0;
        do {
            arm();
            offerWave(waves == 0 ? Math.max(WAVE, atLeast) : WAVE);
            finish();
        } while (++waves < MOST_WAVES && !wanted.isEmpty() && unfinished.isEmpty());
        List<Violation> missed =
                wanted.stream().map(aim -> new Violation("aim missed", aim.toString())).toList();
        wanted.clear();
        return missed;
    }

    /** Attends to all processes until they have ended, and judges them. All nodes must run. */
    List<Violation> verdict() throws Exception {
        if (unfinished.isEmpty()) {
            finish();
        }
        List<ProcessRow> rows = rows(0);
        List<Violation> found = new ArrayList<>(unfinished);
        found.addAll(ProcessJudge.verdict(rows, ProcessStage::of));
        for (ProcessHistory root : ProcessHistory.ofRoots(rows, ProcessStage::of)) {
            if (found.stream().anyMatch(one -> concerns(one, root))) {
                root.family()
                        .filter(member -> !member.rows().isEmpty())
                        .forEach(member -> schedule.accept(describe(member)));
            }
        }
        return found;
    }

    private static boolean concerns(Violation violation, ProcessHistory root) {
        return root.family()
                .anyMatch(member -> violation.detail().startsWith(workflow(member) + ","));
    }

    private static String workflow(ProcessHistory process) {
        return ProcessStage.workflow(process.id());
    }

    private String describe(ProcessHistory process) {
        return "%s has %s and %s, and is %s"
                .formatted(
                        workflow(process),
                        process.stages(),
                        process.rows(),
                        site.client().rpc().report(workflow(process)));
    }

    private void finish() throws Exception {
        Instant limit = site.now().plus(Traffic.PATIENCE);
        Duration pause = FIRST_PAUSE;
        try {
            while (true) {
                Optional<Hold> hold = gate.held();
                if (hold.isPresent()) {
                    attend(hold.get());
                    limit = site.now().plus(Traffic.PATIENCE);
                    pause = FIRST_PAUSE;
                    site.pass(Duration.ofMillis(1));
                    continue;
                }
                List<ProcessHistory> open = open();
                if (open.isEmpty() || site.now().isAfter(limit)) {
                    for (ProcessHistory process : open) {
                        unfinished.add(
                                ProcessJudge.violation("unfinished", process.id(), "it is open"));
                    }
                    ended = open.isEmpty() ? last + ProcessStage.FAMILY - 1 : ended;
                    return;
                }
                for (ProcessHistory process : open) {
                    attend(process);
                }
                site.pass(pause);
                pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
            }
        } finally {
            gate.open();
        }
    }

    /* Only the node knows whether a child without rows has started. */
    private List<ProcessHistory> open() throws SQLException {
        List<ProcessHistory> withoutEnd =
                ProcessHistory.ofRoots(rows(ended), ProcessStage::of).stream()
                        .flatMap(ProcessHistory::family)
                        .filter(process -> process.state().isEmpty())
                        .toList();
        List<ProcessHistory> begun =
                withoutEnd.stream().filter(process -> !process.rows().isEmpty()).toList();
        return begun.isEmpty()
                ? withoutEnd.stream()
                        .filter(one -> site.client().rpc().status(workflow(one)).isPresent())
                        .toList()
                : begun;
    }

    /** Sends the late signal of an open process, and sometimes other events between two changes. */
    private void attend(ProcessHistory process) throws SQLException {
        ProcessStage stage = process.stages().getLast();
        Signal signal = new Signal(process.id(), stage.number());
        if (stage.waits() && !sent.contains(signal)) {
            send(signal);
        } else if (!stage.waits() && !process.rows().isEmpty() && random.nextInt(5) == 0) {
            repeatAndSendEarly(process.id(), stage.number());
        }
        if (random.nextInt(4 * RARELY) == 0) {
            cancel(process.id(), null);
        }
    }

    private void attend(Hold hold) throws Exception {
        boolean strikes = isWanted(Shot.KILL, hold) || isWanted(Shot.REDEPLOYMENT, hold);
        if ((isWanted(Shot.SIGNAL, hold) || random.nextBoolean())
                && repeatAndSendEarly(hold.process(), hold.stage())
                && hold.lasts()) {
            count(Shot.SIGNAL, hold);
        }
        // Some cancellations race with the node's own work on the change instead.
        if (!strikes && random.nextInt(5) == 0) {
            hold.release();
        }
        if (random.nextInt(!strikes && isWanted(Shot.CANCELLATION, hold) ? 1 : 4) == 0) {
            cancel(
                    random.nextInt(4) > 0 ? hold.process() : ProcessStage.root(hold.process()),
                    hold);
        }
        if (strikes && hold.lasts()) {
            strike(isWanted(Shot.KILL, hold) ? Shot.KILL : Shot.REDEPLOYMENT, hold);
        }
        gate.open();
        arm();
    }

    /** Prepares the gate for the next event that is wanted, or by chance for a further one. */
    private void arm() {
        if (!wanted.isEmpty()) {
            gate.arm(wanted.getLast().committed(), random.nextInt(3));
        } else if (random.nextBoolean()) {
            gate.arm(random.nextBoolean(), random.nextInt(3));
        }
    }

    private boolean isWanted(Shot shot, Hold hold) {
        return wanted.contains(new Aim(shot, hold.committed()));
    }

    private void count(Shot shot, Hold hold) {
        Aim aim = new Aim(shot, hold.committed());
        hits.merge(aim, 1, Integer::sum);
        wanted.remove(aim);
    }

    /**
     * Repeats the signals of a process, and sends the next one after a stage whose wait is over.
     * Returns whether the node has got any.
     */
    private boolean repeatAndSendEarly(long process, int stage) {
        List<Signal> signals =
                new ArrayList<>(sent.stream().filter(one -> one.process == process).toList());
        ProcessStage.nextWait(process, stage)
                .ifPresent(later -> signals.add(new Signal(process, later)));
        boolean arrived = false;
        for (Signal signal : signals) {
            arrived |= send(signal);
        }
        return arrived;
    }

    /** Returns whether the node has the signal now; one in a transaction is still in the outbox. */
    private boolean send(Signal signal) {
        Order order = random.nextInt(3) == 0 ? Order.SIGNAL_IN_TRANSACTION : Order.SIGNAL;
        boolean taken = gives(anyNode(), order, signal.process, signal.stage);
        if (taken) {
            sent.add(signal);
        }
        return taken && order == Order.SIGNAL;
    }

    private void cancel(long process, @Nullable Hold hold) throws SQLException {
        note(Event.CANCELLING, process, 0);
        if (!gives(anyNode(), Order.CANCEL, process, 0)) {
            return;
        }
        if (hold != null && hold.lasts() && hold.process() == process) {
            note(Event.CANCELLED, process, hold.stage());
            count(Shot.CANCELLATION, hold);
        } else {
            note(Event.CANCELLED, process, 0);
        }
    }

    /* The victim is mostly the node of the planning step, and else perhaps that of the workflow. */
    private void strike(Shot shot, Hold hold) throws Exception {
        int victim = random.nextInt(3) > 0 ? hold.node() : anyNode();
        schedule.accept(
                "%s of stage %d of %s on node %d, at node %d"
                        .formatted(
                                new Aim(shot, hold.committed()),
                                hold.stage(),
                                ProcessStage.workflow(hold.process()),
                                hold.node(),
                                victim));
        if (shot == Shot.KILL) {
            count(shot, hold);
            site.kill(victim);
            gate.open();
            if (site.hasFailover() && random.nextBoolean()) {
                site.pass(Duration.ofSeconds(random.nextInt(1, 10)));
            }
            site.awaitTakeover();
            site.restart(victim);
        } else {
            site.redeploy(victim, version);
            if (hold.lasts() || hold.hasMetStop()) {
                count(shot, hold);
            }
        }
    }

    private int anyNode() {
        return random.nextInt(site.nodes());
    }

    private boolean gives(int node, Order order, long process, int stage) {
        try {
            return site.give(node, order, process, stage);
        } catch (Exception refused) {
            return false;
        }
    }

    private void note(Event event, long process, int stage) throws SQLException {
        tables.execute(
                "INSERT INTO process_rows (kind, id, stage, slot, amount) VALUES ('%s', %s, %s, 0, 0)"
                        .formatted(event, process, stage));
    }

    private List<ProcessRow> rows(long after) throws SQLException {
        return tables.rows(
                "SELECT seq, kind, id, stage, slot, amount FROM process_rows WHERE id > "
                        + after
                        + " ORDER BY seq",
                row ->
                        new ProcessRow(
                                row.getLong(1),
                                Event.valueOf(row.getString(2)),
                                row.getLong(3),
                                row.getInt(4),
                                row.getInt(5),
                                row.getInt(6)));
    }
}
