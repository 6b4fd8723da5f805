package io.mpreg.engine.node;

import static io.mpreg.engine.node.ThreadedNode.expect;
import static io.mpreg.engine.node.WireJson.has;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.counter.CounterInfo;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LeadershipListener;
import io.mpreg.api.lock.LockClient;
import io.mpreg.api.lock.LockInfo;
import io.mpreg.api.lock.LockSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Locks and counters on a node without a cluster: connections, restarts, limits and permissions.
 */
@Tag("slow")
class LocksOnOneNodeTest {

    private static final String LOCK = "'lock':'l','ttlMs':60000";

    @TempDir Path data;
    private ThreadedNode node;

    private WirePeer start(String... lines) {
        node = ThreadedNode.secured(data, lines);
        return node.connect("ann");
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aLeaseEndsWithItsConnectionAndSoDoesAWait() {
        WirePeer ann = start();
        WirePeer bob = node.connect("bob");
        WirePeer cyd = node.connect("cyd");
        has(ann.ok("lock.acquire", LOCK), "'acquired':true,'fence':1");
        bob.ask("lock.acquire", LOCK + ",'waitMs':60000");
        bob.ok("ping", "");
        String waiting = cyd.ask("lock.acquire", LOCK + ",'waitMs':60000");
        has(cyd.ok("lock.acquire", LOCK), "'acquired':false,'holder':'ann'");
        bob.cut();
        cyd.until(() -> node.application("app").locks().list().get(0).waiting() == 1);
        ann.cut();

        has(cyd.ok(waiting), "'acquired':true,'fence':2");
    }

    @Test
    void aDetachedLeaseEndsOnlyByItsTimeAndAnyConnectionRenewsIt() {
        WirePeer ann = start();
        Object lease = ann.ok("lock.acquire", LOCK + ",'detached':true").get("lease");
        ann.cut();
        WirePeer again = node.connect("ann");
        node.time.advance(Duration.ofSeconds(59));
        has(again.ok("lock.renew", "'lease':'%s'", lease), "'held':true");
        node.time.advance(Duration.ofSeconds(59));
        again = node.connect("ann");
        has(again.ok("lock.acquire", LOCK), "'acquired':false");
        node.time.advance(Duration.ofSeconds(2));

        has(again.ok("lock.renew", "'lease':'%s'", lease), "'held':false");
        has(again.ok("lock.acquire", LOCK), "'acquired':true,'fence':2");
        has(again.ok("lock.release", "'lease':'%s'", lease), "'released':false");
        has(again.ok("lock.acquire", LOCK), "'acquired':false");
    }

    @Test
    void aRenewalDoesNotWaitBehindABlockingRequest() {
        WirePeer ann = start();
        Object lease = ann.ok("lock.acquire", LOCK).get("lease");
        CompletableFuture<Integer> slow = new CompletableFuture<>();
        node.node.monitor().gauge("slow", slow::join);
        String blocking = ann.ask("monitor.metrics", "");
        try {
            has(ann.ok("lock.renew", "'lease':'%s'", lease), "'held':true");
            assertThat(ann.isAnswered(blocking)).isFalse();
        } finally {
            slow.complete(1);
        }
    }

    @Test
    void aRestartKeepsCountersFencesAndDetachedLeases() {
        WirePeer ann = start();
        ann.ok("counter.add", "'counter':'n','by':41");
        ann.ok("counter.add", "'counter':'removed'");
        assertThat(node.application("app").counters().remove("removed")).isTrue();
        ann.ok("lock.acquire", LOCK);
        Object lease =
                ann.ok("lock.acquire", "'lock':'kept','ttlMs':60000,'detached':true").get("lease");
        node.close();
        ann = start();

        has(ann.ok("counter.add", "'counter':'n'"), "'value':42");
        assertThat(node.application("app").counters().list())
                .containsExactly(new CounterInfo("n", 42));
        assertThat(node.application("app").locks().list())
                .extracting(LockInfo::lock)
                .containsExactly("kept");
        has(ann.ok("lock.renew", "'lease':'%s'", lease), "'held':true");
        has(ann.ok("lock.acquire", LOCK), "'acquired':true,'fence':3");
    }

    @Test
    void aStoppingNodeTellsItsHoldersAndEndsItsWaits() {
        start();
        LockClient locks = node.application("app").locks();
        FencedLock held = locks.tryAcquire("l").orElseThrow();
        CompletableFuture<Boolean> lost = new CompletableFuture<>();
        held.onLost(() -> lost.complete(true));
        CompletionStage<?> waiting =
                locks.acquireAsync(LockSpec.of("l").waitFor(Duration.ofDays(1)));
        node.close();
        start();

        assertThat(lost).isDone();
        assertThat(held.isHeld()).isFalse();
        assertThatThrownBy(waiting.toCompletableFuture()::join)
                .hasCauseInstanceOf(MpregUnavailableException.class);
    }

    @Test
    void aStoppingNodePassesNoLeadershipToAClientThatItIsAboutToDisconnect() {
        WirePeer ann = start();
        LockClient locks = node.application("app").locks();
        CompletableFuture<FencedLock> elected = new CompletableFuture<>();
        var unused =
                locks.lead(
                        LockSpec.of("l"),
                        new LeadershipListener() {
                            @Override
                            public void elected(FencedLock lock) {
                                elected.complete(lock);
                            }

                            @Override
                            public void deposed() {}
                        });
        ann.until(elected::isDone);
        ann.ask("lock.acquire", LOCK + ",'detached':true,'waitMs':60000");
        ann.until(() -> locks.list().get(0).waiting() == 1);
        node.close();

        has(start().ok("lock.acquire", LOCK), "'acquired':true,'fence':2");
    }

    @Test
    void bothEncodingsOfALetterNameOneLockAndOneCounter() {
        start();
        MpregClient app = node.application("app");
        assertThat(app.locks().tryAcquire("z\u00fcrich")).isPresent();
        assertThat(app.locks().tryAcquire("zu\u0308rich")).isEmpty();
        app.counters().increment("z\u00fcrich");
        assertThat(app.counters().increment("zu\u0308rich")).isEqualTo(2);
    }

    @Test
    void theLimitsRefuseOnlyNewNamesAndFreeLocksTakeNoMemory() {
        WirePeer ann = start("lock.max-locks=2", "lock.max-counters=1");
        MpregClient app = node.application("app");
        app.locks().tryAcquire("warm").orElseThrow().close();
        Object before = node.metric("memory.used.registry");
        for (int i = 0; i < 300; i++) {
            app.locks().tryAcquire("l" + i).orElseThrow().close();
        }
        assertThat(node.metric("memory.used.registry")).isNotNull().isEqualTo(before);
        assertThat(node.metric("memory.used.locks")).isEqualTo(0L);

        expect(
                ann,
                """
                ok lock.acquire 'lock':'a','ttlMs':1000
                ok lock.acquire 'lock':'b','ttlMs':1000
                1429 lock.acquire 'lock':'c','ttlMs':1000
                ok counter.add 'counter':'a'
                1429 counter.add 'counter':'b'
                ok counter.add 'counter':'a'
                """);
        ann.ask("lock.acquire", "'lock':'a','ttlMs':1000,'waitMs':10");
        ann.ask("lock.acquire", "'lock':'b','ttlMs':1000,'waitMs':10");
        ann.error(1429, "lock.acquire", "'lock':'a','ttlMs':1000,'waitMs':10");
        app.counters().remove("a");
        ann.ok("counter.add", "'counter':'b'");
    }

    @Test
    void rulesAndRolesApply() {
        WirePeer ann = start("deny all on secret.# to everyone except user:root");
        WirePeer root = node.connect("root", "mpreg-admin");
        Object lease = root.ok("lock.acquire", "'lock':'secret.l','ttlMs':1000").get("lease");
        root.ok("counter.add", "'counter':'secret.n'");
        expect(
                ann,
                """
                ok lock.acquire 'lock':'l','ttlMs':1000
                ok counter.add 'counter':'n'
                1403 lock.acquire 'lock':'secret.l','ttlMs':1000
                1403 lock.renew 'lease':'%s'
                1403 lock.release 'lease':'%s'
                1403 counter.add 'counter':'secret.n'
                1403 counter.get 'counter':'secret.n'
                1403 lock.revoke 'lock':'l'
                1403 counter.remove 'counter':'n'
                """
                        .formatted(lease, lease));
        WirePeer viewer = node.connect("vic", "mpreg-viewer");
        expect(
                viewer,
                """
                1403 lock.acquire 'lock':'free','ttlMs':1000
                1403 counter.add 'counter':'n'
                ok counter.get 'counter':'n'
                """);
        for (WirePeer peer : List.of(ann, viewer)) {
            assertThat(peer.ok("lock.list", "").toString())
                    .contains("holder=ann")
                    .doesNotContain("secret");
            assertThat(peer.ok("counter.list", "").toString())
                    .contains("counter=n")
                    .doesNotContain("secret");
        }
        expect(
                node.connect("page", "mpreg-public-page"),
                """
                1403 lock.list
                1403 counter.get 'counter':'n'
                """);
        expect(
                node.connect("olga", "mpreg-operator"),
                """
                ok lock.revoke 'lock':'l'
                ok counter.remove 'counter':'n'
                1403 lock.revoke 'lock':'secret.l'
                """);
    }
}
