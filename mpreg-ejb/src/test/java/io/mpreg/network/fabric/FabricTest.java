package io.mpreg.network.fabric;

import static io.mpreg.network.fabric.FabricNodes.awaitView;
import static io.mpreg.network.fabric.FabricNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.time.Clock;
import io.mpreg.network.fabric.FabricNodes.Node;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Views and messages among real adapters. */
@Tag("slow")
class FabricTest {
    private static final String PATIENT = "failure-timeout=2m";

    private final FabricNodes nodes = new FabricNodes();

    @AfterEach
    void stop() throws IOException {
        nodes.close();
    }

    @Test
    void messagesArriveOnceAndInOrderThoughConnectionsBreak() throws Exception {
        Node a = nodes.start("a");
        Node b = nodes.start("b", a.asSeed());
        Node c = nodes.start("c", b.asSeed());
        awaitView(a, b, c);
        a.sendAll(c, 0, 300, 64 << 10);
        a.endpoint.dropConnections();
        a.sendAll(c, 300, 3_000, 20);
        c.awaitReceived(3_000);
        assertThat(b.received).isEmpty();
    }

    @Test
    void aSilentMemberHoldsUpOnlyItsOwnMessages() throws Exception {
        Node a = nodes.start("a", PATIENT);
        Node b = nodes.start("b", PATIENT, a.asSeed());
        Node c = nodes.start("c", PATIENT, a.asSeed());
        awaitView(a, b, c);
        b.endpoint.mute();
        CompletableFuture<Void> last = a.send(b, 0, 100);
        for (int i = 1; i < 70; i++) {
            last = a.send(b, i, 100);
        }
        a.sendAll(c, 0, 500, 60_000);
        c.awaitReceived(500);
        assertThat(last).isNotDone();
        b.endpoint.unmute();
        last.get(1, TimeUnit.MINUTES);
        b.awaitReceived(70);
    }

    @Test
    void aCutInOneDirectionSplitsTheViewAndHealsByAMerge() throws Exception {
        Node a = nodes.start("a", "failure-timeout=3s");
        Node b = nodes.start("b", "failure-timeout=3s", a.asSeed());
        Node c = nodes.start("c", "failure-timeout=3s", a.asSeed());
        awaitView(a, b, c);
        a.endpoint.mute();
        // This one is given up with the exclusion, and must not arrive after the merge.
        CompletableFuture<Void> lost = a.send(c, -1, 10);
        // The sends beyond the window complete when the member is excluded.
        b.sendAll(a, 0, 100, 10);
        awaitView(b, c);
        awaitView(a);
        a.endpoint.unmute();
        awaitView(a, b, c);
        assertThat(a.merged).isTrue();
        assertThat(lost).isDone();
        a.sendAll(c, 0, 100, 10);
        c.awaitReceived(100);
    }

    @Test
    void aGoodbyeFollowsTheLastMessageAndLeavesNoThread() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        Node a = nodes.start("a", PATIENT);
        Node b = nodes.start("b", PATIENT, a.asSeed());
        awaitView(a, b);
        Thread.getAllStackTraces()
                .forEach(
                        (thread, stack) -> {
                            if (!before.contains(thread)
                                    && Arrays.toString(stack).contains("org.jgroups")) {
                                assertThat(nodes.threads.contains(thread))
                                        .as(thread.getName())
                                        .isTrue();
                            }
                        });
        a.sendAll(b, 0, 200, 10_000);
        a.stop();
        b.awaitReceived(200);
        awaitView(b);
        assertThat(a.send(b, 0, 10)).isDone();
        b.stop();
        eventually(() -> assertThat(List.copyOf(nodes.threads)).noneMatch(Thread::isAlive));
    }

    @Test
    void aPausedServerLeavesAndReturns() throws Exception {
        Node a = nodes.start("a", PATIENT);
        Node b = nodes.start("b", PATIENT, a.asSeed());
        awaitView(a, b);
        b.fabric.pause(true);
        awaitView(a);
        b.fabric.pause(false);
        awaitView(a, b);
    }

    @Test
    void aQuickRestartIsNoDuplicate() throws Exception {
        Node a = nodes.start("a", PATIENT);
        Node b = nodes.start("b", PATIENT, a.asSeed());
        awaitView(a, b);
        a.kill();
        Node again = nodes.start(a.endpoint, "a", PATIENT, b.asSeed());
        awaitView(again, b);
        assertThat(nodes.warnings("two nodes")).isEmpty();
        assertThat(b.views)
                .allSatisfy(
                        view -> assertThat(view).extracting(Member::node).doesNotHaveDuplicates());
    }

    @Test
    void aSecondNodeWithTheSameIdStaysOutUntilTheFirstHasGone() throws Exception {
        Node a = nodes.start("a");
        Node b = nodes.start("b", a.asSeed(), "failure-timeout=3s");
        awaitView(a, b);
        // The twin's wall clock is an hour behind, which must not make it the older one.
        nodes.clock =
                new Clock() {
                    private final AtomicBoolean starting = new AtomicBoolean(true);

                    @Override
                    public long nanos() {
                        return System.nanoTime() + (starting.getAndSet(false) ? 1_000_000_000 : 0);
                    }

                    @Override
                    public long millis() {
                        return System.currentTimeMillis() - 3_600_000;
                    }
                };
        Node twin = nodes.start("b", a.asSeed() + "," + b.endpoint.url());
        nodes.awaitWarning(
                "two nodes have the id 'b'; give each its own mpreg.node.id. " + b.endpoint.url());
        awaitView(a, b);
        awaitView(twin);
        assertThat(a.views).noneMatch(view -> view.contains(twin.self()));
        b.stop();
        awaitView(a, twin);
    }
}
