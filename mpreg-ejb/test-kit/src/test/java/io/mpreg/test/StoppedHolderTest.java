package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockClient;
import io.mpreg.api.lock.LockInfo;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.schedule.ScheduleInfo;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.system.NodeStores;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node that goes on after an application with locks and schedules has stopped. */
class StoppedHolderTest {

    private final VirtualPlatform platform = new VirtualPlatform();
    private final GivenKeys keys = new GivenKeys(Map.of());
    private final LocalNode node =
            LocalNode.start(keys.node(), platform.platform(), new NodeStores(new MemoryStore()));
    private final MpregClient client = node.client("test", Codecs.plain());
    private final List<String> events = new CopyOnWriteArrayList<>();

    @Singleton
    static class Holder {
        @Inject MpregClient mpreg;

        @MpregElected("leader")
        void begin() {}

        @MpregDeposed("leader")
        void end() {}

        @MpregSchedule(name = "daily", cron = "@daily")
        void daily() {}

        void take(List<String> events) {
            LockClient locks = mpreg.locks();
            FencedLock lock = locks.tryAcquire("held").orElseThrow();
            lock.onLost(() -> note(events, "lost, held " + lock.isHeld()));
            locks.acquireAsync(LockSpec.of("foreign").waitFor(Duration.ofDays(1)))
                    .whenComplete((none, failure) -> note(events, failure.getMessage()));
        }

        void note(List<String> events, String event) {
            events.add(event);
        }
    }

    @Singleton
    static class NextVersion {
        @Inject MpregClient mpreg;
    }

    @AfterEach
    void stop() {
        try (platform) {
            node.close();
        }
    }

    private WeakReference<Holder> runApplication() {
        try (BeanContainer beans = BeanContainer.start(node, platform, keys, Holder.class)) {
            Holder holder = beans.bean(Holder.class);
            holder.take(events);
            platform.settle();
            assertThat(client.locks().list()).map(LockInfo::lock).contains("held", "leader");
            return new WeakReference<>(holder);
        }
    }

    @Test
    void itKeepsNoLockNoWaiterAndNoObjectOfTheApplication() {
        assertThat(client.locks().tryAcquire("foreign")).isPresent();

        WeakReference<Holder> holder = runApplication();
        platform.settle();

        assertThat(events)
                .containsExactly(
                        "the application has stopped, and gets no lock", "lost, held false");
        assertThat(client.locks().list())
                .singleElement()
                .returns("foreign", LockInfo::lock)
                .returns(0, LockInfo::waiting);
        for (int i = 0; i < 10 && holder.get() != null; i++) {
            System.gc();
            platform.advance(Duration.ofSeconds(1));
        }
        assertThat(holder.get()).isNull();
    }

    @Test
    void aScheduleStaysUntilAVersionWithoutItMarksIt() {
        BeanContainer first = BeanContainer.start(node, platform, keys, Holder.class);
        platform.settle();
        first.close();
        assertThat(client.schedules().list())
                .singleElement()
                .returns(false, ScheduleInfo::undeclared);

        BeanContainer next = BeanContainer.start(node, platform, keys, NextVersion.class);
        platform.settle();
        next.close();
        assertThat(client.schedules().list())
                .singleElement()
                .returns(true, ScheduleInfo::undeclared);
    }
}
