package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.Registration;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.monitor.Event;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A refusal for a business reason is no fault, and neither is the end of an application. */
class RefusalsTest {

    private static final Command PAY = Command.of("pay", "pay");
    private static final Command SHIP = Command.of("ship", "mpreg.echo", Ref.to("pay"));

    private final RpcFixture fixture = new RpcFixture(1);

    @BeforeEach
    void provide() {
        fixture.client.register(
                FunctionSpec.named("pay"),
                call -> {
                    throw new MpregRefusalException("card-declined", "expired");
                });
    }

    private List<String> faults() {
        return fixture.events.stream().filter(event -> !event.success()).map(Event::type).toList();
    }

    @Test
    void neitherARefusalNorWhatItSkipsCountsAgainstHealth() {
        fixture.run(PAY);
        fixture.run(PAY, SHIP, Command.of("mail", "mpreg.echo", Ref.to("ship")));

        assertThat(faults()).isEmpty();
        assertThat(fixture.events)
                .filteredOn(event -> event.type().equals("rpc.command.failed"))
                .hasSize(4)
                .first()
                .satisfies(
                        event ->
                                assertThat(event.details())
                                        .containsEntry("errorType", "card-declined")
                                        .containsEntry("refusal", "true"));
    }

    @Test
    void refusalsAreCountedApartFromErrors() {
        fixture.run(PAY, Command.of("broken", "mpreg.fail"));

        assertThat(fixture.client.analytics())
                .extracting(
                        FunctionReport::function,
                        FunctionReport::calls,
                        FunctionReport::errors,
                        FunctionReport::refusals)
                .containsExactlyInAnyOrder(
                        tuple("pay", 1L, 0L, 1L), tuple("mpreg.fail", 1L, 1L, 0L));
    }

    @Test
    void aFaultBesideARefusalStillCounts() {
        fixture.run(PAY, Command.of("broken", "mpreg.fail"));

        assertThat(faults()).containsExactly("rpc.command.failed", "rpc.completed");
    }

    @Test
    void aValueThatCannotBeSentAfterItsApplicationHasEndedIsALostProvider() {
        CompletableFuture<Object> value = new CompletableFuture<>();
        Registration provided = fixture.client.register(FunctionSpec.named("slow"), call -> value);
        CompletableFuture<RpcResult> result = fixture.start(RpcRequest.of(Command.of("x", "slow")));

        provided.close();
        value.complete("x".repeat(GateSettings.defaults().maxPayload()));
        fixture.scheduler.drain();

        assertThat(result.join().outcomes().get("x").error().orElseThrow().code())
                .isEqualTo("MPREG-1006");
    }
}
