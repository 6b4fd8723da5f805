package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Registration;
import io.mpreg.api.counter.CounterInfo;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LeadershipListener;
import io.mpreg.api.lock.LockInfo;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.client.RemoteMpregClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Locks and counters of clients that speak the protocol. */
@Tag("slow")
class RemoteLocksTest {

    private static final LockSpec LONG = LockSpec.of("l").ttl(Duration.ofHours(1));

    @TempDir Path data;

    @Test
    void aClosingClientTellsItsHoldersAndThenReleases() {
        try (CallRecorder node = new CallRecorder(data);
                RemoteMpregClient other = node.connect()) {
            List<String> events = new CopyOnWriteArrayList<>();
            CompletableFuture<?> next;
            try (RemoteMpregClient first = node.connect()) {
                first.locks().tryAcquire(LONG).orElseThrow().onLost(() -> events.add("lost"));
                next =
                        other.locks()
                                .acquireAsync(LONG.waitFor(Duration.ofSeconds(20)))
                                .thenAccept(
                                        lock -> events.add("fence " + lock.orElseThrow().fence()))
                                .toCompletableFuture();
                assertThat(first.counters().add("n", 2)).isEqualTo(2);
            }
            next.join();
            assertThat(events).containsExactly("lost", "fence 2");
            assertThat(other.counters().addAsync("n", 1).toCompletableFuture().join()).isEqualTo(3);
            assertThat(other.counters().list()).containsExactly(new CounterInfo("n", 3));
            assertThat(other.counters().remove("n")).isTrue();
            assertThat(other.counters().get("n")).isZero();
        }
    }

    @Test
    void anInterruptedWaitLeavesTheLine() {
        try (CallRecorder node = new CallRecorder(data);
                RemoteMpregClient client = node.connect()) {
            FencedLock held = client.locks().tryAcquire(LONG).orElseThrow();
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> client.locks().acquire("l", Duration.ofDays(1)))
                    .hasMessageContaining("interrupted");
            assertThat(Thread.interrupted()).isTrue();

            assertThat(client.locks().list()).extracting(LockInfo::waiting).containsExactly(0);
            held.close();
            assertThat(client.locks().tryAcquire(LONG).orElseThrow().fence()).isEqualTo(2);
        }
    }

    @Test
    void theEndOfALeadershipDoesNotWaitForItsWork() {
        try (CallRecorder node = new CallRecorder(data);
                RemoteMpregClient client = node.connect()) {
            CompletableFuture<FencedLock> elected = new CompletableFuture<>();
            CompletableFuture<Boolean> stillTaken = new CompletableFuture<>();
            Registration campaign =
                    client.locks()
                            .lead(
                                    LONG,
                                    new LeadershipListener() {
                                        @Override
                                        public void elected(FencedLock lock) {
                                            elected.complete(lock);
                                            stillTaken.join();
                                        }

                                        @Override
                                        public void deposed() {
                                            stillTaken.complete(
                                                    client.locks().tryAcquire("l").isEmpty());
                                        }
                                    });
            assertThat(elected.join().isHeld()).isTrue();
            campaign.close();

            assertThat(stillTaken).isCompletedWithValue(true);
            assertThat(elected.join().isHeld()).isFalse();
            assertThat(client.locks().tryAcquire("l")).isPresent();
        }
    }
}
