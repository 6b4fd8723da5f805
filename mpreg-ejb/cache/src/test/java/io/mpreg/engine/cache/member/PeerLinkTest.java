package io.mpreg.engine.cache.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.FullLanes;
import io.mpreg.engine.cluster.SimulatedGroup;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.wire.form.FieldTypes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

class PeerLinkTest {
    private static final BodyCodec<String> TEXT = BodyCodec.of(FieldTypes.TEXT);
    private static final MemberQuestion<String, String> ECHO =
            ClusterPeers.question(FrameType.CACHE_LEASE, TEXT, TEXT);

    private final SimulatedNetwork network = new SimulatedNetwork(1);
    private final Cluster a = start("a");
    private final Cluster b = start("b");
    private final PeerLink link =
            new PeerLink(
                    a,
                    b.self(),
                    MemoryBudget.unlimited().account("link"),
                    new LongAdder(),
                    () -> {});
    private final CompletableFuture<String> reply = new CompletableFuture<>();

    private Cluster start(String node) {
        SimulatedGroup group = network.group(node);
        Cluster cluster =
                new Cluster(
                        ClusterSettings.defaults(),
                        "test",
                        group,
                        group.platform(),
                        MemoryBudget.unlimited());
        cluster.start();
        network.advance(Duration.ofMillis(100));
        return cluster;
    }

    @Test
    void aQuestionWaitsForAFullLane() {
        b.questions().answer(ECHO, text -> text);
        network.pause("b");
        FullLanes.fill(a, "b", Lane.INVALIDATION);
        link.ask(ECHO, "hello", reply);
        network.advance(Duration.ofMillis(100));
        assertThat(reply).isNotDone();

        network.resume("b");
        network.advance(Duration.ofSeconds(1));
        assertThat(reply).isCompletedWithValue("hello");
    }

    @Test
    void aRefusalFailsTheReplyWithItsOwnType() {
        b.questions()
                .answer(
                        ECHO,
                        text -> {
                            throw MpregException.of(ErrorCode.CONFLICT, text);
                        });
        link.ask(ECHO, "overtaken", reply);
        network.advance(Duration.ofMillis(100));
        assertThat(reply.handle((answer, failure) -> failure).getNow(null))
                .isInstanceOf(MpregException.class)
                .hasMessageContaining("overtaken");
    }
}
