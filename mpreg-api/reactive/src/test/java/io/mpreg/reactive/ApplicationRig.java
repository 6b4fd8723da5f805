package io.mpreg.reactive;

import io.mpreg.api.MpregClient;
import io.mpreg.api.cdi.MpregExtension;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.client.ApplicationRuntime;
import io.mpreg.client.Receivers;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A node on real threads, and an application with the connector's beans beside it. */
final class ApplicationRig implements AutoCloseable {

    private static final String DATA_DIR = "mpreg.node.data-dir";

    private final ExecutorService workers = Executors.newCachedThreadPool(ApplicationRig::daemon);
    private final ThreadTimers timers = new ThreadTimers(ApplicationRig::daemon);
    private final Map<String, String> keys =
            new HashMap<>(
                    Map.of(
                            "mpreg.node.id",
                            "test",
                            "mpreg.queue.backoff",
                            "10ms",
                            "mpreg.pubsub.buffer",
                            "100"));
    private final SeContainer container;
    private LocalNode node;

    /** Starts the application, and no node yet. */
    ApplicationRig(Class<?>... beans) {
        // Closing a subscription waits this long for a method that hangs.
        keys.put("mpreg.pubsub.quiet-time", "1s");
        container =
                SeContainerInitializer.newInstance()
                        .disableDiscovery()
                        .addExtensions(new MpregExtension(), new PayloadTypes())
                        .addBeanClasses(MpregConnector.class)
                        .addBeanClasses(beans)
                        .initialize();
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
    }

    ApplicationRig storingIn(Path folder) {
        keys.put(DATA_DIR, folder.toString());
        return this;
    }

    ApplicationRig startNode() {
        Platform platform = new Platform(Clock.system(), timers, workers, ApplicationRig::daemon);
        var settings =
                NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key)), keys.keySet())
                        .node();
        node =
                keys.containsKey(DATA_DIR)
                        ? LocalNode.start(settings, platform)
                        : LocalNode.start(settings, platform, new NodeStores(new MemoryStore()));
        NodeRegistry.publish(node);
        return this;
    }

    void stopNode() {
        if (node != null) {
            NodeRegistry.withdraw(node);
            node.close();
            node = null;
        }
    }

    /** Returns a client of another application. */
    MpregClient other() {
        return node.client("other", Codecs.plain());
    }

    <T> T bean(Class<T> type) {
        return container.select(type).get();
    }

    /** Returns started channels whose consumers all take one type. */
    Channels channels(Type payload) {
        return channels(payload, bean(MpregClient.class), Duration.ofMinutes(30));
    }

    Channels channels(Type payload, MpregClient client, Duration maxRunTime) {
        Channels channels =
                new Channels(
                        client, name -> Set.of(payload), new ChannelMethods(), new Receivers());
        channels.start(
                new ApplicationRuntime(bean(ApplicationRuntime.class).threads(), maxRunTime));
        return channels;
    }

    @Override
    public void close() {
        container.close();
        stopNode();
        timers.close();
        workers.shutdownNow();
    }
}
