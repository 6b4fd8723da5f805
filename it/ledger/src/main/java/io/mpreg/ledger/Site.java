package io.mpreg.ledger;

import io.mpreg.api.MpregClient;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.ProcessDesk;
import io.mpreg.ledger.app.Routes;
import io.mpreg.ledger.app.Saga;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The nodes on which the ledger runs, numbered from 0. */
public interface Site {

    /**
     * The calls that fill a function. A node keeps a tenth as many signals, and while another is
     * missing it needs room for those of all sagas.
     */
    int CALLS = 400;

    /**
     * The nodes' configuration: that of production, with names and functions that are quickly
     * filled.
     */
    Map<String, String> NODE_KEYS =
            Map.of(
                    "mpreg.queue.replicas",
                    "auto",
                    "mpreg.rpc.durable-calls",
                    Integer.toString(CALLS),
                    "mpreg.pubsub.durable-messages",
                    Integer.toString(Routes.DEPTH));

    /** The editions that the application can have, the default first. */
    List<String> EDITIONS = List.of("0.6", "0.5", "0.4");

    /** A step of a run. */
    @FunctionalInterface
    interface Action {
        void run() throws Exception;
    }

    /** Returns the application's two lines. For edition 0.4 they are those that 0.4.0 takes. */
    static Map<String, String> applicationKeys(String edition, String dataSource) {
        return Map.ofEntries(
                edition.equals("0.4")
                        ? Map.entry("mpreg.client.transactions", "JOIN")
                        : Map.entry("mpreg.client.compatibility", edition),
                Map.entry("mpreg.client.outbox", dataSource));
    }

    int nodes();

    String edition();

    /** Returns the calls that fill a function at this site. */
    default int calls() {
        return CALLS;
    }

    /** Returns whether a node still runs the release from which the site upgrades. */
    default boolean hasOldNodes() {
        return false;
    }

    /** Returns whether processes run here. Their children need the room of a usual function. */
    default boolean hasProcesses() {
        return Version.hasProcesses(edition()) && calls() >= CALLS;
    }

    /** Returns whether the other nodes go on when one is lost. */
    default boolean hasFailover() {
        return nodes() >= 3;
    }

    /** Returns whether a running node belongs to a majority. */
    boolean isServing(int node);

    /** Returns the version with which the nodes begin. */
    default Version firstVersion() {
        return Version.FIRST;
    }

    /** Posts an entry at a node's desk. Any failure is an exception. */
    void post(int node, Entry entry) throws Exception;

    /** Starts a saga at a node. Any failure is an exception. */
    void start(int node, Saga saga) throws Exception;

    /** Calls {@link io.mpreg.ledger.app.Desk#startAndPost} at a node. */
    void startAndPost(int node, Saga saga, List<Entry> entries) throws Exception;

    /** Calls {@link io.mpreg.ledger.app.Desk#sendNumbers} at a node. */
    void sendNumbers(int node, int limit) throws Exception;

    /** Calls {@link io.mpreg.ledger.app.SagaDesk#cancelAndApprove} at a node. */
    void cancelAndApprove(int node, Saga saga) throws Exception;

    /** Calls {@link io.mpreg.ledger.app.SagaDesk#cancelAndRollBack} at a node. */
    void cancelAndRollBack(int node, Saga saga) throws Exception;

    /** Ends the first wait of a saga, at a node. */
    void approve(int node, Saga saga) throws Exception;

    /** Calls {@link ProcessDesk#give} at a node. */
    boolean give(int node, ProcessDesk.Order order, long process, int stage) throws Exception;

    /** Returns a client that does not belong to the application. All nodes must run. */
    MpregClient client();

    /** Sends an operator's request without a body to the REST API. Any failure is an exception. */
    Fields rest(String method, String path) throws Exception;

    /** Returns the time of the nodes. Any thread may ask. */
    Instant now();

    /** Lets time pass. */
    void pass(Duration time) throws InterruptedException;

    /** Returns the time in which work must be done if no fault concerns it. */
    Duration promptly();

    /** Returns the time in which the outbox rows of a lost server must reach their targets. */
    Duration takeoverLimit();

    /** Returns the number of faults so far in which the database was slow or away too. */
    default int databaseDelays() {
        return 0;
    }

    /** Lets a weekend pass, or as much of it as the site can afford. */
    void passWeekend() throws InterruptedException;

    /** Runs a load, and strikes while its work is under way. */
    void strikeAmid(Action load, Action strike) throws Exception;

    /** Runs an action, during which the site may hold the nodes' threads around their commits. */
    default void trapCommits(Action action) throws Exception {
        action.run();
    }

    /**
     * Keeps the rows that a node commits from now on in the outbox, until a fault strikes that
     * node. Another thread may call this while the run waits for a desk.
     */
    void detain(int node);

    void kill(int node) throws Exception;

    /** Starts a killed node, and waits until the next one may fail. */
    void restart(int node) throws Exception;

    /** Suspends a node's process. */
    void pause(int node) throws Exception;

    /** Cuts a node off from the others. It keeps its database and its clients. */
    void cut(int node) throws Exception;

    /**
     * Ends a detained node without a sign to the others or the database, which keeps its sessions
     * until {@link #endSessions}, or on the kit until the node's restart.
     */
    void vanish(int node) throws Exception;

    /** Ends the sessions of a vanished node, as the database's keepalives do at last. */
    default void endSessions() throws Exception {}

    /** Cuts a detained node off from the others and from the database. */
    void isolate(int node) throws Exception;

    /** Cuts a detained node off from the database only. */
    void blind(int node) throws Exception;

    /** Lets a pair complete its takeover after a kill, pause or cut. */
    default void awaitTakeover() throws Exception {}

    /**
     * Returns whether {@code mpreg check} soon finds nothing at a node; false if the site lacks
     * that command. All nodes must reach each other.
     */
    default boolean isCalledHealthy(int node) throws Exception {
        return false;
    }

    /** Ends a pause or any cut, and waits until the next node may fail. */
    void heal() throws Exception;

    /**
     * Stops a node if it runs, starts it with this build, and waits until the next one may fail.
     */
    void upgrade(int node) throws Exception;

    /** Gives all nodes a version, and waits until it runs. */
    void deploy(Version version) throws Exception;

    /** Gives a node its version again, or all nodes if the site cannot single one out. */
    default void redeploy(int node, Version version) throws Exception {
        deploy(version);
    }
}
