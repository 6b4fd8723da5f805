package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.access.AccessRules;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.wire.rpc.FunctionSignature;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stored workflow calls with the rights that its author has at that moment. */
class WorkflowRightsTest {

    private final RegistrySteps lab =
            new RegistrySteps(1, "mpreg.transport.secured", "true").form("a");
    private final List<String> calls = new ArrayList<>();

    @AfterEach
    void stop() {
        lab.close();
    }

    private static Caller user(String name, String role) {
        return new Caller("shop", name, Set.of(role), Caller.Origin.LOCAL);
    }

    private MpregClient bob() {
        return lab.node("a").client(user("bob", "mpreg-client"), Codecs.plain(), Runnable::run);
    }

    private void provide(FunctionSpec function) {
        lab.application("a").rpc().register(function, call -> calls.add("paid"));
    }

    private void change(BiConsumer<AccessRules, Permissions> change) {
        change.accept(
                lab.node("a").access(),
                lab.node("a").gate().permissions(user("ada", "mpreg-admin")));
    }

    private void deny() {
        change((rules, ada) -> rules.put(ada, "pay", "deny call on payroll.# to user:bob"));
    }

    @ParameterizedTest
    @CsvSource({"false,false", "true,false", "false,true", "true,true"})
    void itWaitsWhileTheRightIsGone(boolean blocked, boolean restarts) {
        lab.await(
                bob().rpc()
                        .submitAsync(
                                RpcRequest.of(
                                        Command.of("pay", "payroll.pay")
                                                .delay(Duration.ofSeconds(30)))));
        if (blocked) {
            change((rules, ada) -> rules.block(ada, "bob", ""));
        } else {
            deny();
        }
        if (restarts) {
            lab.cutPower("a");
            lab.start("a");
        }
        provide(FunctionSpec.named("payroll.pay"));

        lab.advance(Duration.ofMinutes(5));
        assertThat(calls).isEmpty();
        assertThat(lab.application("a").monitor().alerts().items())
                .anyMatch(alert -> alert.type().equals("workflow_stuck"));

        change(
                blocked
                        ? (rules, ada) -> rules.unblock(ada, "bob")
                        : (rules, ada) -> rules.remove(ada, "pay"));
        lab.advance(Duration.ofMinutes(2));
        assertThat(calls).hasSize(1);
    }

    @Test
    void aPublisherNeedsNoRightForTheFunctionOfItsTopic() {
        provide(FunctionSpec.named("payroll.pay").topics("hours.booked"));
        deny();

        lab.await(
                bob().topics()
                        .publishAsync(
                                Publication.on("hours.booked")
                                        .payload(8)
                                        .guarantee(Guarantee.AT_LEAST_ONCE)));
        lab.pass(1_000);

        assertThat(calls).hasSize(1);
    }

    @Test
    void aWorkflowCannotPassForTheCallOfATopic() {
        RpcRequest request =
                RpcRequest.of(Command.of("pay", "payroll.pay"), Command.of("x", "mpreg.echo", 1))
                        .requestId(
                                TriggeredCalls.id(
                                        Ulid.parse("01ARZ3NDEKTSV4RRFFQ69G5FAV"), "payroll.pay"));

        assertThatThrownBy(() -> lab.await(bob().rpc().submitAsync(request)))
                .hasMessageContaining("reserved");
    }

    @Test
    void aUserDeclaresOnlyTheFunctionsThatItMayProvide() {
        change((rules, ada) -> rules.put(ada, "pay", "deny register on payroll.# to user:bob"));
        List<FunctionSignature> both =
                Stream.of("payroll.pay", "shop.bill")
                        .map(
                                name ->
                                        new FunctionSignature(
                                                name,
                                                "1",
                                                List.of(),
                                                false,
                                                Optional.empty(),
                                                List.of()))
                        .toList();

        ((ApplicationDeclarer) bob().schedules())
                .declare("shop", List.of(), List.of(FunctionSignature.entry(both)));

        assertThat(lab.node("a").declarations().functions()).containsOnlyKeys("shop.bill");
    }
}
