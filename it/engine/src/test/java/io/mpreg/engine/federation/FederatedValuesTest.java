package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Carried values in a cluster that is two links away. */
class FederatedValuesTest extends FederationFixture {

    private final List<String> seen = new ArrayList<>();

    private static Headers of(String tenant) {
        return Headers.NONE.withCarried("tenant", tenant);
    }

    private String note(String receiver, Headers headers) {
        seen.add(receiver + headers.carried());
        return headers.carried().toString();
    }

    @Test
    void theyArriveWithPublicationsSendsAndSteps() {
        MpregClient near = chain(QUAKES);
        MpregClient far = world.client("c");
        far.topics()
                .subscribe("quakes.new", String.class, one -> note("subscriber", one.headers()));
        far.rpc()
                .register(
                        FunctionSpec.named("quakes.react").topics("quakes.new"),
                        call -> note("function", call.headers()));
        far.queues().create(QueueSpec.named("quakes.jobs"));
        far.queues().consume("quakes.jobs", String.class, one -> note("consumer", one.headers()));
        world.advance(200);

        near.topics()
                .publish(
                        Publication.on("quakes.new")
                                .payload("x")
                                .headers(of("a"))
                                .guarantee(Guarantee.AT_LEAST_ONCE));
        near.queues().send("quakes.jobs", QueueMessage.of("x").headers(of("b")));
        world.await(
                near.rpc()
                        .submitAsync(
                                RpcRequest.of(Command.of("x", "quakes.react")).headers(of("c"))));
        world.advance(1_000);

        assertThat(seen)
                .containsExactlyInAnyOrder(
                        "subscriber{tenant=a}",
                        "function{tenant=a}",
                        "consumer{tenant=b}",
                        "function{tenant=c}");
    }

    @Test
    void noTenantGetsTheCachedResultOfAnother() {
        MpregClient near = chain(QUAKES);
        world.client("c")
                .rpc()
                .register(
                        FunctionSpec.named("quakes.count").cacheable(Duration.ofHours(1)),
                        call -> note("function", call.headers()));
        world.advance(200);

        for (String tenant : List.of("a", "b", "a", "b")) {
            RpcRequest request =
                    RpcRequest.of(Command.of("x", "quakes.count"))
                            .cacheable(true)
                            .headers(of(tenant));
            assertThat(world.await(near.rpc().executeAsync(request)).result("x").as(String.class))
                    .isEqualTo("{tenant=" + tenant + "}");
        }

        assertThat(seen).hasSize(2);
    }
}
