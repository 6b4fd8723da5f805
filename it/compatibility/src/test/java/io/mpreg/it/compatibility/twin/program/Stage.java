package io.mpreg.it.compatibility.twin.program;

import io.mpreg.test.TestCluster;
import io.mpreg.test.TestNode;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** The kit's node or cluster on which a program runs, with its database and its clock. */
public final class Stage implements AutoCloseable {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** A round begins this long after a full minute, when the schedules have run. */
    private static final Duration ROUND_OFFSET = Duration.ofSeconds(20);

    /** The stage of the beans that are being created; a JVM runs one program at a time. */
    private static volatile Stage current;

    private final Database database = new Database();
    private final Receptions receptions;
    private final Class<?>[] beans;
    private volatile TestNode single;
    private volatile TestCluster cluster;
    private volatile CompletableFuture<Void> nextRound = new CompletableFuture<>();

    private Stage(Setup setup, Class<?>[] beans) throws SQLException {
        receptions = new Receptions(setup);
        this.beans = beans;
    }

    static Stage open(Setup setup, List<Class<?>> receivers) throws SQLException {
        Stage stage =
                new Stage(
                        setup,
                        Stream.concat(Stream.of(Desk.class), receivers.stream())
                                .toArray(Class<?>[]::new));
        current = stage;
        if (setup.members() == 0) {
            stage.single = TestNode.start(setup.keys(), stage.beans);
        } else {
            stage.cluster = TestCluster.start(setup.members(), setup.keys(), stage.beans);
        }
        return stage;
    }

    static Stage current() {
        return current;
    }

    <T> T bean(String node, Class<T> type) {
        return single != null ? single.bean(type) : cluster.node(node).bean(type);
    }

    void deploy(String node, boolean receivers) {
        cluster.node(node).restartWith(receivers ? beans : new Class<?>[] {Desk.class});
    }

    TestCluster cluster() {
        return cluster;
    }

    Database database() {
        return database;
    }

    public Receptions receptions() {
        return receptions;
    }

    public Instant now() {
        return single != null ? single.now() : cluster != null ? cluster.now() : START;
    }

    Duration elapsed() {
        return Duration.between(START, now());
    }

    void advance(Duration time) {
        if (single != null) {
            single.advance(time);
        } else {
            cluster.advance(time);
        }
    }

    /** Waits until all receivers have returned or are blocked. */
    public void settle() {
        advance(Duration.ZERO);
    }

    /**
     * Advances to the next round. Thus both sides meet again if a step took them different times.
     */
    void beginRound() {
        Instant next = now().minus(ROUND_OFFSET).truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);
        advance(Duration.between(now(), next.plus(ROUND_OFFSET)));
        CompletableFuture<Void> begun = nextRound;
        nextRound = new CompletableFuture<>();
        begun.complete(null);
        settle();
    }

    void awaitNextRound() throws InterruptedException, ExecutionException {
        nextRound.get();
    }

    @Override
    public void close() throws SQLException {
        nextRound.complete(null);
        try (database;
                TestNode _ = single;
                TestCluster _ = cluster) {
            // The receivers fail on purpose.
            if (single != null) {
                single.takeFailures();
            } else {
                cluster.takeFailures();
            }
        }
    }
}
