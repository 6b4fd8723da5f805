package io.mpreg.engine.cache;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.engine.topic.TopicPattern;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** A cache of one node on a virtual clock. */
public final class CacheFixture {

    public final VirtualTime time = new VirtualTime();
    final NodeInfo node = new NodeInfo("n1", "c1", "test");
    public final UnifiedRouter router = new UnifiedRouter(node);
    public final List<Event> events = Collections.synchronizedList(new ArrayList<>());
    public final UlidSource ulids = new UlidSource(time, new SplittableRandom(1));
    public final ClientContext context =
            new ClientContext(
                    Caller.local("test"),
                    new JsonTreeTestCodec(),
                    new Gate(GateSettings.defaults()),
                    Runnable::run);
    public final CacheEngine engine;

    /** Runs on every read of the monotonic clock. */
    public volatile Runnable onTime = () -> {};

    public CacheFixture() {
        this(CacheSettings.defaults());
    }

    public CacheFixture(CacheSettings settings) {
        this(settings, MemoryBudget.unlimited());
    }

    public CacheFixture(CacheSettings settings, MemoryBudget memory) {
        Clock clock =
                new Clock() {
                    @Override
                    public long nanos() {
                        onTime.run();
                        return time.nanos();
                    }

                    @Override
                    public long millis() {
                        return time.millis();
                    }
                };
        Platform platform = new Platform(clock, time, Runnable::run, Thread::new);
        Monitor monitor =
                new Monitor() {
                    @Override
                    public boolean watches(MpregSystem system) {
                        return true;
                    }

                    @Override
                    public void record(Event event) {
                        events.add(event);
                    }
                };
        engine =
                new CacheEngine(
                        settings, node, platform, ulids, router, monitor, Optional.empty(), memory);
    }

    public CacheClient client(String region) {
        return engine.client(context, region);
    }

    /** Collects the messages on matching topics. */
    public List<UnifiedMessage> listen(String pattern) {
        List<UnifiedMessage> messages = Collections.synchronizedList(new ArrayList<>());
        router.add(
                TopicPattern.of(pattern),
                new RouteReceiver() {
                    @Override
                    public void accept(UnifiedMessage message) {
                        messages.add(message);
                    }

                    @Override
                    public InterestKind kind() {
                        return InterestKind.SUBSCRIPTION;
                    }

                    @Override
                    public String id() {
                        return pattern;
                    }
                });
        return messages;
    }

    public List<String> eventTypes() {
        synchronized (events) {
            return events.stream().map(Event::type).toList();
        }
    }
}
