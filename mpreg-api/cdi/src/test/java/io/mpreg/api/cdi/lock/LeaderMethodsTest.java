package io.mpreg.api.cdi.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.LogLines;
import io.mpreg.api.MpregClient;
import io.mpreg.api.cdi.Container;
import io.mpreg.api.cdi.fake.MemoryLocks;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LeadershipListener;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import jakarta.ejb.Singleton;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The order in which a bean learns of its leaderships. */
@SuppressWarnings("try") // the containers only have to run
class LeaderMethodsTest {

    private static final List<String> EVENTS = new CopyOnWriteArrayList<>();
    private static final AtomicReference<Consumer<FencedLock>> ON_BEGIN = new AtomicReference<>();
    private static final AtomicReference<Runnable> ON_END = new AtomicReference<>();

    private final MemoryNode node = MemoryNode.published("n");

    /** A dependent bean, whose two methods must still reach one instance. */
    @Dependent
    public static class Importer {
        @Inject MpregClient mpreg;
        private volatile long fence;

        @MpregElected("importer")
        void begin(FencedLock lock) {
            fence = lock.fence();
            EVENTS.add("begin " + fence);
            ON_BEGIN.get().accept(lock);
        }

        @MpregDeposed("importer")
        void end() {
            EVENTS.add("end " + fence);
            ON_END.get().run();
        }
    }

    @BeforeEach
    void reset() {
        EVENTS.clear();
        ON_BEGIN.set(lock -> {});
        ON_END.set(() -> {});
    }

    @AfterEach
    void withdraw() {
        node.close();
    }

    private static LeadershipListener campaignAt(MemoryNode at) throws InterruptedException {
        return at.locks.campaigns.poll(20, TimeUnit.SECONDS);
    }

    private static FencedLock lock(long fence) {
        return MemoryLocks.granted(fence, () -> EVENTS.add("release " + fence));
    }

    /** Begins a term whose beginning blocks until a future completes, and returns its return. */
    private static CompletableFuture<Void> electBlocked(
            LeadershipListener campaign, CompletableFuture<?> until) {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        ON_BEGIN.set(
                lock -> {
                    entered.complete(null);
                    until.join();
                    EVENTS.add("held " + lock.isHeld());
                });
        CompletableFuture<Void> returned =
                CompletableFuture.runAsync(
                        () -> campaign.elected(lock(1)), task -> new Thread(task).start());
        entered.orTimeout(20, TimeUnit.SECONDS).join();
        ON_BEGIN.set(lock -> {});
        return returned;
    }

    @Test
    void termsFollowEachOtherAlsoAtANewNode() throws Exception {
        try (LogLines log = new LogLines();
                SeContainer container = Container.of(Importer.class)) {
            LeadershipListener first = campaignAt(node);
            first.elected(lock(1));
            first.deposed();
            node.close();
            try (MemoryNode next = MemoryNode.published("next")) {
                campaignAt(next).elected(lock(2));
                assertThat(EVENTS).containsExactly("begin 1", "end 1", "begin 2");
            }
            assertThat(log.with("Once in the cluster: leader Importer.begin")).hasSize(1);
        }
    }

    @Test
    void anEndDoesNotWaitForABlockedBeginningAndIsRepeatedAfterIt() throws Exception {
        try (SeContainer container = Container.of(Importer.class)) {
            LeadershipListener campaign = campaignAt(node);
            CompletableFuture<Void> gate = new CompletableFuture<>();
            CompletableFuture<Void> returned = electBlocked(campaign, gate);
            campaign.deposed();
            campaign.elected(lock(2));
            campaign.deposed();
            assertThat(EVENTS).containsExactly("begin 1", "end 1", "release 2");

            gate.complete(null);
            returned.join();
            campaign.elected(lock(3));
            assertThat(EVENTS).endsWith("release 2", "held false", "end 1", "begin 3");
        }
    }

    @Test
    void anEndThatOvertakesItsBeginningCancelsIt() throws Exception {
        try (SeContainer container = Container.of(Importer.class)) {
            LeadershipListener campaign = campaignAt(node);
            campaign.deposed();
            campaign.elected(lock(1));
            campaign.elected(lock(2));
            assertThat(EVENTS).containsExactly("release 1", "begin 2");
        }
    }

    @Test
    void aBeginningThatThrowsEndsOnceAndThenReleases() throws Exception {
        try (SeContainer container = Container.of(Importer.class)) {
            LeadershipListener campaign = campaignAt(node);
            ON_BEGIN.set(
                    lock -> {
                        throw new IllegalStateException("no feed");
                    });
            ON_END.set(
                    () -> {
                        throw new IllegalStateException("none to close");
                    });
            campaign.elected(lock(1));
            campaign.deposed();
            assertThat(EVENTS).containsExactly("begin 1", "end 1", "release 1");
        }
    }

    @Test
    void closingTheLockTellsTheEndFirst() throws Exception {
        try (SeContainer container = Container.of(Importer.class)) {
            AtomicReference<FencedLock> given = new AtomicReference<>();
            ON_BEGIN.set(given::set);
            campaignAt(node).elected(lock(1));
            given.get().close();
            assertThat(EVENTS).containsExactly("begin 1", "end 1", "release 1");
        }
    }

    @Test
    void aStoppingApplicationKeepsTheLockUntilItsLeaderHasReturned() throws Exception {
        CompletableFuture<Void> gate = new CompletableFuture<>();
        ON_END.set(
                () -> {
                    EVENTS.add("with " + node.registered());
                    gate.complete(null);
                });
        try (SeContainer container = Container.of(Importer.class)) {
            LeadershipListener campaign = campaignAt(node);
            node.awaitRegistration();
            electBlocked(campaign, gate);
        }
        String with = "with [campaign importer]";
        assertThat(EVENTS).containsExactly("begin 1", "end 1", with, "held false", "end 1", with);
        assertThat(node.registered()).isEmpty();
    }

    @ApplicationScoped
    public static class Plain {
        @Inject MpregClient mpreg;
    }

    @Test
    void aCampaignOfTheClientGoesToEachNodeAndEndsWithItsApplication() throws Exception {
        LeadershipListener listener = Partial.of(LeadershipListener.class, this);
        SeContainer container = Container.of(Plain.class);
        container.select(MpregClient.class).get().locks().lead(LockSpec.of("own"), listener);
        node.close();
        try (MemoryNode next = MemoryNode.published("next")) {
            try (container) {
                assertThat(next.awaitRegistration()).isEqualTo("campaign own");
            }
            assertThat(next.registered()).isEmpty();
        }
    }

    @ApplicationScoped
    @Singleton
    public static class Wrong {
        @MpregElected("a")
        void endless() {}

        @MpregDeposed("b")
        void misspelt() {}

        @MpregElected(value = "c", ttl = "1ms")
        int counts(String text) {
            return 0;
        }

        @MpregDeposed("c")
        void takes(FencedLock lock) {}

        @MpregElected("d e")
        synchronized void first() {}

        @MpregDeposed("d e")
        synchronized void second() {}
    }

    @RequestScoped
    public static class Fleeting {
        @MpregElected("importer")
        void begin() {}

        @MpregDeposed("importer")
        void end() {}
    }

    @Test
    void wrongMethodsAreNamed() {
        assertThatThrownBy(() -> Container.of(Wrong.class, Fleeting.class, Importer.class).close())
                .hasMessageContainingAll(
                        "endless(): the bean has no method with @MpregDeposed(\"a\")",
                        "misspelt(): the bean has no method with @MpregElected(\"b\")",
                        "counts(String): it should have no parameter, or one of type FencedLock",
                        "counts(String): nothing waits for its result",
                        "counts(String): ttl: it is '1ms'",
                        "takes(FencedLock): it should have no parameter",
                        "first(): value: ",
                        "second(): it would wait for a running first",
                        "Fleeting.begin(): beginning and end could reach different instances",
                        "counts(String): a server may stop an EJB before",
                        "names the same lock");
    }
}
