package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.registry.RegistrySteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Application shop provides its functions on node a, in edition 0.5. Its callers are on node b. */
class PrivateFunctionsTest {
    private static final Caller SHOP = Caller.local("shop-1.1");
    private static final Caller BOB = remote("bob", "mpreg-client");
    private static final FunctionSpec PAY = FunctionSpec.named("settlement.pay");

    private final List<String> calls = new ArrayList<>();
    private RegistrySteps lab;

    private void start(String... keys) {
        lab =
                new RegistrySteps(
                                1,
                                Stream.concat(
                                                Stream.of("mpreg.transport.secured", "true"),
                                                Stream.of(keys))
                                        .toArray(String[]::new))
                        .form("a", "b");
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private static Caller remote(String user, String role) {
        return new Caller("ws 127.0.0.1:1", user, Set.of(role), Caller.Origin.REMOTE);
    }

    private MpregClient client(String node, Caller caller, String edition) {
        return lab.node(node)
                .client(
                        caller,
                        Codecs.inEdition(
                                new ApplicationCodec.Unbound(Codecs.plain()), Edition.of(edition)),
                        Runnable::run);
    }

    private RpcClient rpc(Caller caller) {
        return client("b", caller, "0.4").rpc();
    }

    private void provide(String node, Caller provider, String edition, FunctionSpec function) {
        var unused =
                client(node, provider, edition)
                        .rpc()
                        .register(function, call -> calls.add(provider.application()));
    }

    private boolean mayPay(Caller caller) {
        int before = calls.size();
        Optional<CommandOutcome.Error> error;
        try {
            error =
                    lab.await(
                                    rpc(caller)
                                            .executeAsync(
                                                    RpcRequest.of(Command.of("pay", PAY.name()))
                                                            .cacheable(true)))
                            .outcomes()
                            .get("pay")
                            .error();
        } catch (MpregAccessException denied) {
            return false;
        }
        error.ifPresent(
                denial -> {
                    assertThat(denial.code()).isEqualTo("MPREG-1403");
                    assertThat(denial.message()).contains("private", "@MpregExport");
                    assertThat(calls).hasSize(before);
                });
        return error.isEmpty();
    }

    @Test
    void onlyItsApplicationAndAnAdminCallItEvenIfTheResultIsCached() {
        start();
        provide("a", SHOP, "0.5", PAY.cacheable(Duration.ofHours(1)));
        Caller asUser = new Caller("shop-1.1", "bob", Set.of("mpreg-client"), Caller.Origin.LOCAL);

        assertThat(List.of(SHOP, Caller.local("shop-1.0"), asUser, remote("ada", "mpreg-admin")))
                .allMatch(this::mayPay);
        assertThat(
                        List.of(
                                BOB,
                                remote("olga", "mpreg-operator"),
                                Caller.local("bank"),
                                new Caller("shop-1.1", "bob", Set.of(), Caller.Origin.REMOTE)))
                .noneMatch(this::mayPay);
    }

    @ParameterizedTest
    @CsvSource({
        "0.5, true,  mpreg.transport.secured, true",
        "0.4, false, mpreg.transport.secured, true",
        "0.5, false, mpreg.transport.secured, false",
        "0.5, false, mpreg.security.rule.bank, allow call on settlement.# to user:bob"
    })
    void anExportAnOlderEditionAnOpenNodeOrARuleOpensIt(
            String edition, boolean exported, String key, String value) {
        start(key, value);
        provide("a", SHOP, edition, PAY.exported(exported));

        assertThat(mayPay(BOB)).isTrue();
    }

    @Test
    void aRemoteApplicationIsKnownByItsUser() {
        start();
        provide("a", remote("shop", "mpreg-client"), "0.5", PAY.topics("orders.placed"));

        assertThat(mayPay(remote("shop", "mpreg-client"))).isTrue();
        assertThat(List.of(BOB, Caller.local("shop"))).noneMatch(this::mayPay);
        for (Guarantee guarantee : List.of(Guarantee.FIRE_AND_FORGET, Guarantee.AT_LEAST_ONCE)) {
            Caller publisher =
                    new Caller("bank", "bob", Set.of("mpreg-client"), Caller.Origin.LOCAL);
            lab.await(
                    client("b", publisher, "0.5")
                            .topics()
                            .publishAsync(
                                    Publication.on("orders.placed")
                                            .payload(1)
                                            .guarantee(guarantee)));
        }
        lab.pass(1_000);
        assertThat(calls).hasSize(3);
    }

    @Test
    void eachOfTwoProvidingApplicationsReachesItsOwn() {
        start();
        provide("a", SHOP, "0.5", PAY);
        provide("b", Caller.local("bank"), "0.5", PAY);

        assertThat(List.of(SHOP, Caller.local("bank"))).allMatch(this::mayPay);

        assertThat(calls).containsExactly("shop-1.1", "bank");
    }

    @Test
    void noPartOfAGraphOrWorkflowWithItRuns() {
        start();
        provide("a", SHOP, "0.5", PAY);
        provide("a", SHOP, "0.5", FunctionSpec.named("open").exported(true));
        Command first = Command.of("first", "open");

        assertThatThrownBy(
                        () ->
                                rpc(BOB).execute(
                                                RpcRequest.inOrder(
                                                        first, Command.of("pay", PAY.name()))))
                .isInstanceOf(MpregAccessException.class);
        assertThatThrownBy(() -> rpc(BOB).submit(RpcRequest.of(first.compensate(PAY.name()))))
                .isInstanceOf(MpregAccessException.class);

        lab.pass(1_000);
        assertThat(calls).isEmpty();
    }

    @Test
    void requestsFromBeforeItsProviderGainNothing() {
        start();
        RpcRequest later =
                RpcRequest.of(Command.of("pay", PAY.name()).delay(Duration.ofSeconds(5)));
        CompletionStage<RpcResult> call = rpc(BOB).executeAsync(later);
        lab.await(rpc(BOB).submitAsync(later));
        provide("a", SHOP, "0.5", PAY);

        lab.advance(Duration.ofMinutes(5));
        assertThat(lab.await(call).succeeded()).isFalse();
        assertThat(calls).isEmpty();
        assertThat(lab.application("a").monitor().alerts().items())
                .anyMatch(alert -> alert.type().equals("workflow_stuck"));

        lab.node("a")
                .access()
                .put(
                        lab.node("a").gate().permissions(remote("ada", "mpreg-admin")),
                        "bank",
                        "allow call on settlement.pay to user:bob");
        lab.advance(Duration.ofMinutes(2));
        assertThat(calls).hasSize(1);
    }
}
