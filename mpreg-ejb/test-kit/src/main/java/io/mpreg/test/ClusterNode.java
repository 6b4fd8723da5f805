package io.mpreg.test;

import io.mpreg.api.MpregClient;
import io.mpreg.engine.journal.HeapFolder;
import java.lang.annotation.Annotation;

/**
 * One node of a {@link TestCluster}, with its own beans and its own disk in memory.
 *
 * <p><b>Threads.</b> For the thread that has started the cluster. The client is thread-safe.
 *
 * <p><b>Failure.</b> The client of a node that was killed or stopped fails with {@link
 * io.mpreg.api.ErrorCode#UNAVAILABLE}, also after a restart.
 *
 * @since 0.3
 */
public final class ClusterNode {
    private final String id;
    private final TestCluster cluster;
    private HeapFolder disk = new HeapFolder();
    private Class<?>[] beans;
    private volatile NodeProcess process;

    ClusterNode(String id, TestCluster cluster, Class<?>[] beans) {
        this.id = id;
        this.cluster = cluster;
        this.beans = beans.clone();
        this.process = cluster.launch(id, disk);
    }

    /** Returns the node's id: {@code a}, {@code b}, {@code c} and so on. */
    public String id() {
        return id;
    }

    /** Returns the test's client of this node. A restart makes a new one. */
    public MpregClient client() {
        return process.client();
    }

    /** Returns this node's instance of a bean. A restart makes a new one. */
    public <T> T bean(Class<T> type, Annotation... qualifiers) {
        return process.container().bean(type, qualifiers);
    }

    /** Returns false from a kill or stop until the next restart. */
    public boolean isRunning() {
        return process.isRunning();
    }

    /**
     * Lets the cluster settle, and then crashes this node as a power failure would. The node hands
     * nothing over and loses the writes that it has not forced to its disk. Its blocked methods are
     * interrupted, and no others are called. The other nodes notice when the test advances the
     * time.
     */
    public void kill() {
        process.checkRunning();
        cluster.beginFault();
        cluster.network().kill(id);
        disk = disk.afterCrash();
        process.abort();
        cluster.settle();
    }

    /**
     * Stops the beans and the node in an orderly way. Virtual time passes while the node hands its
     * queues and leaderships over.
     */
    public void stop() {
        process.checkRunning();
        cluster.beginFault();
        process.stop();
        cluster.awaitReady();
    }

    /**
     * Starts the node again on its disk, with new instances of its beans. A running node is stopped
     * first. Virtual time passes until it has joined.
     */
    public void restart() {
        restartWith(beans);
    }

    /**
     * Works like {@link #restart}, with other bean classes from now on, as in a rolling deployment.
     */
    public void restartWith(Class<?>... beans) {
        if (isRunning()) {
            stop();
        }
        this.beans = beans.clone();
        process = cluster.launch(id, disk);
        cluster.awaitReady();
        deploy();
    }

    /**
     * Lets the cluster settle, and cuts this node off from all others until {@link
     * TestCluster#heal}. Its beans keep running.
     */
    public void isolate() {
        cluster.beginFault();
        cluster.network().isolate(id);
    }

    void deploy() {
        if (beans.length > 0) {
            process.deploy(beans);
            cluster.awaitReady();
        }
    }

    @Override
    public String toString() {
        return "node " + id;
    }
}
