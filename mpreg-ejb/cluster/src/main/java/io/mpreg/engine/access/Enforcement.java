package io.mpreg.engine.access;

import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.StoredAccess;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.registry.spi.SharedRegistry;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * The way of the {@link AccessBook} from this node's copy of the registry into its gate. New
 * decisions follow a change before the registry confirms it; open things follow on a worker.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Enforcement implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Enforcement.class.getName());

    /** The time that an answer waits for things to end, whose listeners may be stuck. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /**
     * Has a member end what has lost its right. The request is the time of a change, and the answer
     * tells whether the member has that change and is done.
     */
    private static final MemberQuestion<Long, Boolean> SETTLE =
            MemberQuestion.of(
                            FrameType.ACCESS_SETTLE,
                            BodyCodec.of(FieldTypes.WHOLE),
                            BodyCodec.of(FieldTypes.FLAG))
                    .within(PATIENCE.plusSeconds(2));

    private final Gate gate;
    private final Registry registry;
    private final Questions questions;
    private final Scheduler workers;
    private final SharedRates rates;
    private final Runnable reviewLater;
    private volatile AccessBook book = AccessBook.of(Optional.empty());
    private volatile boolean closed;

    Enforcement(Gate gate, Registry registry, Questions questions, Platform platform) {

        this.gate = gate;
        this.registry = registry;
        this.questions = questions;
        this.workers = new Scheduler(platform.workers(), platform, () -> closed);
        this.rates = new SharedRates(gate, questions, workers);
        this.reviewLater =
                workers.loop()
                        .coalescing(
                                () -> {
                                    var unused = gate.openRights().review(workers);
                                });
        gate.openRights().whenDue(reviewLater);
        if (registry instanceof SharedRegistry shared) {
            // A node without a copy has no rules to fall back on, however long it has waited.
            boolean fresh = shared.isFresh();
            gate.awaitRulesWhile(() -> shared.isStarting() || (fresh && !shared.isReady()));
        }
        questions.answerLater(
                SETTLE,
                workers,
                (from, time) -> settleHere(time).thenApply(done -> done && !isProvisional()));
        registry.watch(AccessBook.KIND, key -> changed());
    }

    /** Returns the book that is in force on this node. */
    AccessBook book() {
        return book;
    }

    /** Returns whether the book has changes that the other nodes lack, and may lack theirs. */
    boolean isProvisional() {
        return registry instanceof SharedRegistry
                && registry.find(AccessBook.KIND, AccessBook.KEY)
                        .filter(Definition::isProvisional)
                        .isPresent();
    }

    /* An unreadable book counts as one more unreadable rule. */
    private AccessBook read() {
        try {
            return AccessBook.of(registry.find(AccessBook.KIND, AccessBook.KEY));
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "MPREG-1500: the stored rules have an unknown format",
                    LogText.of(e));
            return book.with(
                    List.of(AccessEntry.of(AccessEntry.Kind.RULE, "(unknown format)", "", 0)),
                    "",
                    0);
        }
    }

    private void changed() {
        AccessBook next = read();
        if (next.equals(book)) {
            return;
        }
        StoredAccess stored = next.access(gate.configured());
        gate.enforce(stored);
        book = next;
        if (registry instanceof SharedRegistry) {
            rates.watch();
        }
        if (gate.openRights().size() > 0) {
            reviewLater.run();
        }
        LOG.log(
                System.Logger.Level.INFO,
                "in force beside the configuration: {0} rules, {1} limited and {2} blocked users",
                stored.rules().size(),
                stored.rates().size(),
                stored.blocked().size());
        List<String> unreadable =
                next.living(AccessEntry.Kind.RULE)
                        .filter(
                                entry ->
                                        AccessBook.rule(entry, gate.configured().roles()).isEmpty())
                        .map(AccessEntry::name)
                        .toList();
        if (!unreadable.isEmpty()) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "MPREG-1403: this node cannot read the stored rules {0}, so it serves only administrators; upgrade the node, or remove them",
                    LogText.of(unreadable.toString()));
        }
    }

    /**
     * Blocks until the nodes have ended what has lost its right, and returns those that do not
     * confirm it.
     *
     * @param earliest the least time of the change, which even this node may lack
     */
    List<String> settle(long earliest) {
        long time = Math.max(earliest, book.changed());
        CompletableFuture<MemberAnswers<Boolean>> others = questions.askOthers(SETTLE, time);
        boolean here = questions.await(settleHere(time));
        MemberAnswers<Boolean> all = questions.await(others).with(questions.self().node(), here);
        Set<String> open = new TreeSet<>(all.silent());
        all.byNode()
                .forEach(
                        (node, done) -> {
                            if (!done) {
                                open.add(node);
                            }
                        });
        return List.copyOf(open);
    }

    private CompletableFuture<Boolean> settleHere(long time) {
        boolean known = book.changed() >= time;
        CompletableFuture<Boolean> done =
                gate.openRights().review(workers).thenApply(ended -> known);
        if (!done.isDone()) {
            Timers.Timer limit = workers.after(PATIENCE, () -> done.complete(false));
            done.whenComplete((any, failure) -> limit.cancel());
        }
        return done;
    }

    @Override
    public void close() {
        closed = true;
        rates.close();
    }
}
