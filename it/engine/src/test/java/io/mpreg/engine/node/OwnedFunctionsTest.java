package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.api.workflow.Decision;
import io.mpreg.engine.declaration.Declarations;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.wire.name.ArchiveName;
import io.mpreg.wire.rpc.FunctionSignature;
import io.mpreg.wire.transaction.EarlyDeclaration;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A declared function keeps its owner, its topics and its privacy while its application is away.
 */
@Tag("slow")
class OwnedFunctionsTest {
    private static final Caller SHOP = Caller.local("shop-1.0");
    private static final Caller BOB = remote("bob", "client");
    private static final FunctionSpec PAY = FunctionSpec.named("pay");
    private static final FunctionSpec TAX = FunctionSpec.named("tax").topics("placed");

    private final List<String> calls = new ArrayList<>();
    private RegistrySteps lab;

    private void start(boolean secured, String... rules) {
        List<String> keys = new ArrayList<>(List.of("mpreg.transport.secured", "" + secured));
        for (String rule : rules) {
            keys.addAll(List.of("mpreg.security.rule.r" + keys.size(), rule));
        }
        lab = new RegistrySteps(1, keys.toArray(String[]::new)).form("a", "b");
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private static Caller remote(String user, String role) {
        return new Caller("ws " + user, user, Set.of("mpreg-" + role), Caller.Origin.REMOTE);
    }

    private static Caller anonymous(int port) {
        return new Caller("ws 127.0.0.1:" + port, "", Set.of(), Caller.Origin.REMOTE);
    }

    private MpregClient client(String node, Caller caller) {
        return lab.node(node)
                .client(
                        caller,
                        Codecs.inEdition(
                                new ApplicationCodec.Unbound(Codecs.plain()), Edition.of("0.5")),
                        Runnable::run);
    }

    private Registration provide(MpregClient client, String name, FunctionSpec function) {
        return client.rpc()
                .register(function, call -> calls.add(name + " " + call.args().getFirst()));
    }

    private static void state(MpregClient client, String name, FunctionSpec... functions) {
        List<String> entries = new ArrayList<>();
        List<FunctionSignature> all = new ArrayList<>();
        for (FunctionSpec one : functions) {
            all.add(
                    new FunctionSignature(
                            one.name(), "1", List.of(), false, Optional.empty(), List.of()));
            if (one.exported()) {
                entries.add("export " + one.name());
            }
        }
        entries.add(FunctionSignature.entry(all));
        ((ApplicationDeclarer) client.schedules()).declare(name, List.of(), entries);
    }

    private Runnable deploy(Caller caller, FunctionSpec... functions) {
        return deploy(caller, ArchiveName.withoutVersion(caller.application()), functions);
    }

    /** Starts an application at node a in the order of its annotations, and returns its stop. */
    private Runnable deploy(Caller caller, String name, FunctionSpec... functions) {
        MpregClient client = client("a", caller);
        Runnable withdraw =
                ((ApplicationDeclarer) client.schedules())
                        .declareReceivers(
                                name,
                                Stream.of(functions)
                                        .filter(one -> !one.topics().isEmpty())
                                        .map(one -> "function " + one.name())
                                        .toList());
        List<Registration> all =
                Stream.of(functions).map(one -> provide(client, name, one)).toList();
        state(client, name, functions);
        lab.pass(6_000);
        return () -> {
            all.forEach(Registration::close);
            withdraw.run();
            lab.pass(1_000);
        };
    }

    private void publish(String topic, int... numbers) {
        for (int n : numbers) {
            lab.publish("b", topic, n);
        }
        lab.pass(6_000);
    }

    private static void assertDenied(String right, ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOf(MpregAccessException.class)
                .hasMessageContaining("denied " + right);
    }

    /** The shop pays after an approval, and then ships. */
    private void submit(Ref approval) {
        lab.await(
                client("a", SHOP)
                        .rpc()
                        .submitAsync(
                                RpcRequest.inOrder(
                                                Command.of(
                                                        "wait", WorkflowFunctions.VALUE, approval),
                                                Command.of("pay", "pay"),
                                                Command.of("ship", "ship"))
                                        .requestId("w")));
        lab.pass(1_000);
    }

    private RpcClient desk(String user, String role) {
        return client("b", remote(user, role)).rpc();
    }

    @ParameterizedTest
    @CsvSource({
        "desk, client, false",
        "desk, client, true",
        "olga, operator, false",
        "olga, operator, true"
    })
    void whoeverMayNotCallAPrivateStepDoesNotChooseItsArguments(
            String user, String role, boolean away) {
        start(true, "allow cancel on # to user:desk");
        Runnable stop = deploy(SHOP, PAY);
        submit(Ref.signal("approved"));
        if (away) {
            stop.run();
        }

        assertDenied(
                "call on 'pay': it is private to application 'shop'",
                () -> desk(user, role).decide("w", Decision.arguments("pay")));
    }

    @ParameterizedTest
    @CsvSource({"ada, admin, false", "bank, operator, false", "olga, operator, true"})
    void anAdminARuleOrAnExportAllowsTheEdit(String user, String role, boolean exported) {
        start(true, "allow call on pay, ship to user:bank");
        Runnable stop = deploy(SHOP, PAY.exported(exported), FunctionSpec.named("ship"));
        submit(Ref.signal("approved"));

        assertThat(desk(user, role).decide("w", Decision.arguments("pay"))).isTrue();
        stop.run();
        assertThat(desk(user, role).decide("w", Decision.arguments("pay"))).isTrue();
    }

    @Test
    void anOperatorStillGetsAPrivateWorkflowGoingWithItsOwnArguments() {
        start(true);
        deploy(SHOP, PAY, FunctionSpec.named("ship")).run();
        submit(Ref.signal("approved"));
        RpcClient olga = desk("olga", "operator");

        assertThat(olga.skip("w", "wait")).isTrue();
        lab.pass(1_000);
        assertThat(olga.decide("w", Decision.tryNow())).isTrue();
        lab.pass(100);
        assertThat(olga.decide("w", Decision.done("pay", null))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"signal", "publish"})
    void aSkipDoesNotReplaceADeniedSignalOrEvent(String action) {
        start(
                true,
                "allow cancel on # to user:desk",
                "deny " + action + " on approved to user:desk");
        deploy(SHOP, PAY);
        submit(action.equals("signal") ? Ref.signal("approved") : Ref.event("approved"));

        assertDenied(action + " on 'approved'", () -> desk("desk", "client").skip("w", "wait"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherUserNeitherRegistersNorDeclaresIt(boolean inServer) {
        start(true);
        Caller owner = inServer ? SHOP : remote("shop", "client");
        deploy(owner, "shop", PAY, TAX).run();
        lab.cutPower("a", "b");
        lab.start("a", "b");
        MpregClient bob = client("b", BOB);

        state(bob, "shop", PAY);
        ((ApplicationDeclarer) bob.schedules()).declareReceivers("shop", List.of("function pay"));
        lab.pass(1_000);

        assertDenied("register on 'pay'", () -> provide(bob, "bob", PAY));
        assertDenied("register on 'tax'", () -> provide(bob, "bob", TAX));
        deploy(owner, "shop", PAY, TAX);
    }

    @Test
    void aUserDoesNotOverwriteTheDeclarationOfOneWithALongerName() {
        start(true);
        deploy(remote("Ann Lee", "client"), "shop", PAY).run();
        MpregClient lee = client("b", remote("Lee", "client"));

        assertThatThrownBy(() -> state(lee, "shop Ann")).hasMessageContaining("another user");
    }

    @Test
    void anotherUserGivesAPrivateFunctionNoTopics() {
        start(true);
        deploy(SHOP, PAY);
        DeferredOperations ids = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        TransactionWork work =
                new TransactionWork(
                        List.of(
                                EarlyDeclaration.of(PAY.topics("bob.pays"))
                                        .toOperation(ids.nextId())),
                        List.of());

        assertDenied(
                "register on 'pay'",
                () -> client("b", BOB).transactions().execute(ids.nextId(), work));
    }

    @Test
    void aNameChangesHandsWhenItsApplicationDropsItOrARuleAllowsIt() {
        start(true, "allow administer on tax to user:bob");
        deploy(SHOP, PAY, TAX).run();
        deploy(Caller.local("shop-1.1"), TAX).run();

        deploy(BOB, PAY, TAX);
        publish("placed", 1);

        assertThat(calls).containsExactly("ws bob 1");
    }

    @Test
    void aRenamedApplicationInTheServerTakesItOverWithoutARight() {
        start(true, "deny administer on # to everyone except role:admin");
        deploy(SHOP, PAY, TAX).run();

        deploy(Caller.local("store"), PAY, TAX);
        publish("placed", 1);

        assertThat(calls).containsExactly("store 1");
    }

    @Test
    void theRuleInTheDenialHandsItToAnotherUserForGood() {
        start(true);
        deploy(remote("shop", "client"), "shop", PAY).run();
        String rule = "allow administer on pay to user:\"bob\"";
        assertThatThrownBy(() -> provide(client("a", BOB), "bob", PAY))
                .hasMessageContaining("mpreg rule put NAME '" + rule + "'");
        Permissions ada = lab.node("a").gate().permissions(remote("ada", "admin"));

        lab.node("a").access().put(ada, "move", rule);
        deploy(BOB, "store", PAY).run();
        lab.node("a").access().remove(ada, "move");

        deploy(BOB, "store", PAY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "{\"application\":\"bank\"}",
                "{\"application\":\"shop\",\"functions\":[{\"function\":\"f\",\"version\":\"x\"}]}"
            })
    void anEditedStatementOfABackupIsRefused(String statement) {
        start(true);
        deploy(SHOP, PAY);
        lab.node("a").declarations().save().forEach(Declarations::verify);

        assertThatThrownBy(() -> Declarations.verify("shop ", statement));
    }

    @Test
    void itsApplicationKeepsItAsAnyUserAndInAnyVersion() {
        start(true, "deny administer on # to application:shop");
        deploy(SHOP, PAY, TAX).run();

        deploy(new Caller("shop-1.1", "till", Set.of(), Caller.Origin.LOCAL), PAY, TAX).run();
        deploy(new Caller("shop-1.2", "clerk", Set.of(), Caller.Origin.LOCAL), PAY, TAX);
        publish("placed", 1);

        assertThat(calls).containsExactly("shop 1");
    }

    @Test
    void anAnonymousApplicationCanLogInOnceItsClusterIsSecured() {
        start(false);
        deploy(anonymous(1), "shop", PAY, TAX).run();
        lab.cutPower("a", "b");
        lab.configure("mpreg.transport.secured", "true");
        lab.start("a", "b");

        deploy(remote("shop", "client"), "shop", PAY, TAX);
        publish("placed", 1);

        assertThat(calls).containsExactly("shop 1");
    }

    @ParameterizedTest
    @CsvSource({"true, mine", "false, mine", "true, ''", "false, ''"})
    void aNeighbourOnAnOpenNodeTakesNeitherItsTopicsNorItsMessages(boolean inServer, String topic) {
        start(false);
        Caller shop = inServer ? SHOP : anonymous(1);
        Caller neighbour = inServer ? Caller.local("bank") : anonymous(2);
        deploy(shop, "shop", TAX).run();
        publish("placed", 1, 2, 3, 4, 5);

        try {
            deploy(
                            neighbour,
                            "bank",
                            topic.isEmpty()
                                    ? FunctionSpec.named("tax")
                                    : FunctionSpec.named("tax").topics(topic))
                    .run();
        } catch (MpregException refused) {
            assertThat(refused)
                    .hasMessageContainingAll(
                            "[placed]", "shop", "mpreg queue rm mpreg.durable.function.tax");
        }
        publish("placed", 6, 7, 8, 9, 10);
        deploy(shop, "shop", TAX);

        assertThat(calls).hasSize(10).allMatch(call -> call.startsWith("shop "));
    }

    private Runnable subscribe(Caller caller, String application, SubscriptionSpec spec) {
        MpregClient client = client("a", caller);
        Runnable withdraw =
                ((ApplicationDeclarer) client.schedules())
                        .declareReceivers(application, List.of("name audit"));
        lab.pass(100);
        Registration name =
                client.topics()
                        .subscribe(
                                spec,
                                Integer.class,
                                one -> calls.add(application + " " + one.body()));
        lab.pass(1_000);
        return () -> {
            name.close();
            withdraw.run();
            lab.pass(1_000);
        };
    }

    private static SubscriptionSpec audit(String topic) {
        return SubscriptionSpec.of(topic).durable("audit").persistent(true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPersistentNameIsKeptFromAnAnonymousNeighbourButNotFromItsNextVersion(boolean persistent) {
        start(false);
        subscribe(anonymous(1), "shop", audit("placed")).run();
        publish("placed", 1);

        assertThatThrownBy(
                        () -> subscribe(anonymous(2), "bank", audit("mine").persistent(persistent)))
                .hasMessageContainingAll("persistent name 'audit'", "[placed]", "shop");
        publish("placed", 2);
        subscribe(anonymous(3), "shop", audit("placed")).run();
        subscribe(anonymous(4), "shop", audit("paid"));
        publish("paid", 3);

        assertThat(calls).containsExactly("shop 1", "shop 2", "shop 3");
    }

    @Test
    void anOperatorHandsItOverByDeletingItsQueue() {
        start(false);
        deploy(SHOP, TAX).run();
        lab.at("b").delete("mpreg.durable.function.tax");

        deploy(Caller.local("bank"), FunctionSpec.named("tax").topics("mine"));
        publish("mine", 1);

        assertThat(calls).containsExactly("bank 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop-1.1", "store"})
    void aNewVersionChangesItsTopicsAlsoAfterARenaming(String next) {
        start(false);
        deploy(SHOP, TAX).run();
        publish("placed", 1);
        deploy(Caller.local(next), TAX).run();

        deploy(Caller.local(next), FunctionSpec.named("tax").topics("paid"));
        publish("placed", 2);
        publish("paid", 3);

        assertThat(calls).map(call -> call.split(" ", -1)[1]).containsExactly("1", "3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void applicationsThatShareItKeepEachOthersTopics(boolean firstLeaves) {
        start(false);
        Runnable shop = deploy(SHOP, TAX);
        Runnable bank = deploy(Caller.local("bank"), FunctionSpec.named("tax").topics("paid"));

        (firstLeaves ? shop : bank).run();
        lab.pass(10_000);
        publish("placed", 1);
        publish("paid", 2);

        assertThat(calls).hasSize(2);
    }
}
