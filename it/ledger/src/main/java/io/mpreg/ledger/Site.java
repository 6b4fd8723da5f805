package io.mpreg.ledger;

import io.mpreg.api.MpregClient;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Routes;
import io.mpreg.ledger.app.Saga;
import java.time.Duration;
import java.util.Map;

/** The nodes on which the ledger runs, numbered from 0. */
public interface Site {

    /**
     * The nodes' configuration: that of production, with names and functions that are quickly
     * filled.
     */
    Map<String, String> NODE_KEYS =
            Map.of(
                    "mpreg.queue.replicas",
                    "auto",
                    "mpreg.rpc.durable-calls",
                    Integer.toString(Routes.DEPTH),
                    "mpreg.pubsub.durable-messages",
                    Integer.toString(Routes.DEPTH));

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

    /** Returns a client that does not belong to the application. All nodes must run. */
    MpregClient client();

    /** Lets time pass. */
    void pass(Duration time) throws InterruptedException;

    /** Returns the time in which work must be done if no fault concerns it. */
    Duration promptly();

    /** Lets a weekend pass, or as much of it as the site can afford. */
    void passWeekend() throws InterruptedException;

    /** Runs a load, and strikes while its work is under way. */
    void strikeAmid(Action load, Action strike) throws Exception;

    void kill(int node) throws Exception;

    /** Starts a killed node, and waits until the next one may fail. */
    void restart(int node) throws Exception;

    /** Suspends a node's process. */
    void pause(int node) throws Exception;

    /** Cuts a node off from the others. It keeps its database and its clients. */
    void cut(int node) throws Exception;

    /** Ends a pause or cut, and waits until the next node may fail. */
    void heal() throws Exception;

    /** Gives all nodes a version, and waits until it runs. */
    void deploy(Version version) throws Exception;
}
