package io.mpreg.engine.node;

import static io.mpreg.engine.node.ThreadedNode.expect;
import static io.mpreg.engine.node.ThreadedNode.user;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.access.AccessRules;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules, limits and blocks that change while a lone node serves. */
@Tag("slow")
class ChangedRulesTest {
    @TempDir Path data;
    private ThreadedNode ruled;
    private AccessRules access;
    private Permissions ada;

    private void start(String... lines) {
        stop();
        ruled = ThreadedNode.secured(data, lines);
        access = ruled.node.access();
        ada = as("ada", "mpreg-admin");
    }

    @AfterEach
    void stop() {
        if (ruled != null) {
            ruled.close();
        }
    }

    private Permissions as(String name, String... roles) {
        return ruled.node.gate().permissions(user(name, roles));
    }

    private MpregClient inServerAs(String name, String role) {
        return ruled.node.client(
                new Caller("shop", name, Set.of(role), Caller.Origin.LOCAL),
                Codecs.plain(),
                Runnable::run);
    }

    private static void refused(ErrorCode code, String text, ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        MpregException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    private static void endsDenied(CompletionStage<Void> ended, String text) {
        assertThat(ended)
                .failsWithin(Duration.ofSeconds(20))
                .withThrowableThat()
                .havingCause()
                .withMessageContaining(text);
    }

    @Test
    void whatAConnectionHasOpenEndsWithItsRightAndTheRestGoesOn() {
        start();
        WirePeer carl = ruled.connect("carl");
        WirePeer dora = ruled.connect("dora");
        expect(
                carl,
                """
                ok subscribe 'subscription':'lost','patterns':['pay.#']
                ok subscribe 'subscription':'kept','patterns':['news.#']
                ok queue.send 'queue':'pay.out','payload':7
                ok queue.consume 'queue':'pay.out','consumer':'c'
                ok rpc.register 'function':'pay.now'
                ok publish 'topic':'other.remembered','payload':1""");
        carl.push("delivery");

        access.put(ada, "pay", "deny all on pay.#, other.# to user:carl");

        assertThat(carl.push("subscription.ended"))
                .containsEntry("subscription", "lost")
                .containsEntry("code", "MPREG-1403");
        assertThat(carl.push("consumer.ended"))
                .containsEntry("code", "MPREG-1403")
                .containsEntry("reason", "DISCONNECTED");
        expect(carl, "1403 publish 'topic':'other.remembered','payload':1");
        expect(
                dora,
                """
                ok queue.consume 'queue':'pay.out','consumer':'d'
                ok publish 'topic':'news.today','payload':2""");
        assertThat(dora.push("delivery")).containsEntry("payload", 7L);
        assertThat(carl.push("message")).containsEntry("topic", "news.today");
        assertThat(ruled.metric("security.revoked")).hasToString("3");

        access.remove(ada, "pay");
        expect(carl, "ok subscribe 'subscription':'again','patterns':['pay.#']");
    }

    @Test
    void aFunctionIsWithdrawnAndItsClientIsTold() {
        start();
        List<String> frames = new CopyOnWriteArrayList<>();
        var bridge = ruled.node.connect("shop", frame -> frames.add(new String(frame, UTF_8)));
        bridge.accept(
                "{\"op\":\"rpc.register\",\"id\":\"1\",\"function\":\"pay\"}".getBytes(UTF_8));
        var functions = ruled.application("other").rpc();
        assertThat(functions.functions("#")).anyMatch(one -> one.name().equals("pay"));

        access.put(ada, "pay", "deny register on pay to application:shop");

        assertThat(functions.functions("#")).noneMatch(one -> one.name().equals("pay"));
        assertThat(frames)
                .anyMatch(
                        frame ->
                                frame.contains("MPREG-1403")
                                        && frame.contains("'pay' is withdrawn"));
    }

    @Test
    void aClientInTheServerThatWasUnrestrictedFollowsTheRules() {
        start();
        MpregClient olga = inServerAs("olga", "mpreg-operator");
        CacheClient prices = olga.cache("prices");
        prices.put("tea", 3);
        IntStream.range(0, 100).forEach(hot -> assertThat(prices.get("tea")).isPresent());
        var changes =
                olga.topics()
                        .subscribe(
                                SubscriptionSpec.of("mpreg.cache.changes.prices"),
                                Object.class,
                                change -> {});
        var named =
                olga.topics()
                        .subscribe(
                                SubscriptionSpec.of("pay.#").durable("n"),
                                Object.class,
                                message -> {});
        var stored =
                olga.topics()
                        .subscribe(
                                SubscriptionSpec.of("pay.#").durable("p").persistent(true),
                                Object.class,
                                message -> {});
        var bound = olga.queues().createTemporary(QueueType.FIFO);
        var replies = olga.queues().createTemporary(QueueType.FIFO);
        olga.queues().bind(QueueBinding.of(bound.name(), "pay.#"));

        access.put(
                ada, "r", "deny cache-read, cache-write, subscribe on prices, pay.# to user:olga");

        refused(ErrorCode.FORBIDDEN, "'r' forbids", () -> prices.get("tea"));
        refused(ErrorCode.FORBIDDEN, "'r' forbids", () -> prices.put("tea", 4));
        endsDenied(changes.ended(), "cache-read on 'prices'");
        endsDenied(named.ended(), "subscribe on 'pay.#'");
        endsDenied(stored.ended(), "subscribe on 'pay.#'");
        endsDenied(bound.ended(), "subscribe on 'pay.#'");
        assertThat(replies.ended()).isNotDone();

        access.remove(ada, "r");
        assertThat(prices.get("tea", Integer.class)).contains(3);
    }

    @Test
    void nothingIsWatchedAfterItsEnd() {
        start();
        int before = ruled.node.gate().openRights().size();
        MpregClient shop = ruled.application("shop");
        shop.queues().create(QueueSpec.named("q"));
        List<AutoCloseable> open =
                List.of(
                        shop.topics()
                                .subscribe(SubscriptionSpec.of("a"), Object.class, message -> {}),
                        shop.queues().consume("q", Object.class, delivery -> {}),
                        shop.queues().createTemporary(QueueType.FIFO),
                        shop.rpc().register(FunctionSpec.named("f"), call -> 1));
        assertThat(ruled.node.gate().openRights().size()).isEqualTo(before + open.size());
        assertThat(open).allSatisfy(one -> assertThatCode(one::close).doesNotThrowAnyException());
        assertThat(ruled.node.gate().openRights().size()).isEqualTo(before);
    }

    @Test
    void aStoredRuleNarrowsTheConfigurationButNeverWidensIt() {
        start(
                "allow publish on orders.# to user:carl",
                "deny publish on secret.# to role:client",
                "security.default=deny");
        access.put(ada, "wide", "allow publish on # to user:carl, user:dora");
        access.put(ada, "narrow", "deny publish on orders.eu to user:carl");
        expect(
                ruled.connect("carl"),
                """
                ok publish 'topic':'orders.us','payload':1
                1403 publish 'topic':'orders.eu','payload':1
                1403 publish 'topic':'news','payload':1""");
        expect(
                ruled.connect("dora"),
                """
                ok publish 'topic':'news','payload':1
                1403 publish 'topic':'secret.x','payload':1""");
    }

    @Test
    void aBlockEndsConnectionsInEverySpellingAndOutlastsARestart() {
        start();
        WirePeer carl = ruled.connect("CARL");
        expect(carl, "ok subscribe 'subscription':'s','patterns':['a']");
        MpregClient inServer = inServerAs("carl", "mpreg-client");
        var subscription =
                inServer.topics().subscribe(SubscriptionSpec.of("a"), Object.class, message -> {});

        access.block(ada, "Carl", "");
        access.put(ada, "r", "deny publish on a to user:dora");

        assertThat(carl.closeCode()).isEqualTo(1008);
        // The subscription of the connection gets no end of its own, so its client restores it
        // later.
        assertThat(ruled.metric("security.revoked")).hasToString("2");
        endsDenied(subscription.ended(), "blocked");
        refused(ErrorCode.FORBIDDEN, "blocked", () -> inServer.topics().publish("a", 1));

        start();
        refused(ErrorCode.FORBIDDEN, "blocked", () -> ruled.connect("carl"));
        expect(ruled.connect("dora"), "1403 publish 'topic':'a','payload':1");
        access.unblock(ada, "carl");
        expect(ruled.connect("carl"), "ok publish 'topic':'a','payload':1");
    }

    @Test
    void aLimitCoversAllConnectionsOfItsUserButNotTheirRegistrations() {
        start();
        WirePeer first = ruled.connect("carl");
        access.limit(ada, "carl", 2, "");
        expect(first, "ok publish 'topic':'a','payload':1\nok publish 'topic':'a','payload':1");
        access.put(ada, "refillsNothing", "deny call on x to user:carl");
        expect(
                ruled.connect("Carl"),
                """
                1429 publish 'topic':'a','payload':1
                ok subscribe 'subscription':'s','patterns':['b']
                ok ping""");
        expect(ruled.connect("dora"), "ok publish 'topic':'a','payload':1");
        ruled.time.advance(Duration.ofMillis(500));
        expect(first, "ok publish 'topic':'a','payload':1\n1429 publish 'topic':'a','payload':1");
        access.unlimit(ada, "carl");
        expect(first, "ok publish 'topic':'a','payload':1");
    }

    @Test
    void noChangeTakesTheRightToChangeFromItsAuthorOrTheRole() {
        start();
        for (String text :
                List.of(
                        "deny transport on security.* to user:ADA",
                        "deny monitor on # to everyone",
                        "deny all on # to role:admin except user:ada")) {
            refused(ErrorCode.CONFLICT, "rule 'r' would take", () -> access.put(ada, "r", text));
        }
        refused(ErrorCode.CONFLICT, "lock out", () -> access.block(ada, "ada", ""));
        refused(ErrorCode.CONFLICT, "lock out", () -> access.limit(ada, "ada", 5, ""));
        refused(
                ErrorCode.FORBIDDEN,
                "mpreg-admin",
                () -> access.block(as("olga", "mpreg-operator"), "ada", ""));
        access.limit(ada, "bob", 1, "");
        refused(
                ErrorCode.CONFLICT,
                "lock out",
                () -> access.limit(as("bob", "mpreg-admin"), "ada", 1, ""));
        assertThat(access.storedRules(ada)).isEmpty();
    }

    @Test
    void theConfigurationIsTheWayBack() {
        start();
        access.block(ada, "bob", "");
        access.block(ada, "carl", "");
        access.put(ada, "r", "deny all on # to user:bob");

        start("security.exempt-admins=true");
        refused(ErrorCode.FORBIDDEN, "blocked", () -> ruled.connect("carl"));
        Permissions bob = as("bob", "mpreg-admin");
        access.unblock(bob, "bob");
        access.remove(bob, "r");
        refused(ErrorCode.CONFLICT, "lock out", () -> access.block(bob, "bob", ""));
    }

    @Test
    void onAnOpenNodeARuleActsOrIsRefused() {
        start("transport.secured=false");
        Permissions anyone = as("");
        access.put(anyone, "r", "deny publish on a to anonymous");
        expect(ruled.connect(""), "1403 publish 'topic':'a','payload':1");
        refused(
                ErrorCode.BAD_REQUEST,
                "mpreg.transport.secured",
                () -> access.put(anyone, "u", "deny publish on a to user:carl"));
        refused(
                ErrorCode.BAD_REQUEST,
                "mpreg.transport.secured",
                () -> access.block(anyone, "carl", ""));
        refused(
                ErrorCode.CONFLICT,
                "lock out",
                () -> access.put(anyone, "t", "allow transport on session.end to anonymous"));
        access.change(
                anyone,
                Map.of(
                        "t",
                        "allow transport on session.end to anonymous",
                        "s",
                        "allow transport on security.* to anonymous"),
                Set.of());
        refused(ErrorCode.CONFLICT, "lock out", () -> access.remove(anyone, "s"));
    }

    @Test
    void aStoredDenialOutlastsTheConfigurationOfItsRole() {
        start("security.roles=hr");
        access.put(ada, "r", "deny publish on a to role:hr, user:carl");
        start();
        expect(ruled.connect("carl"), "1403 publish 'topic':'a','payload':1");
        assertThat(access.rules(ada).get(0).warnings())
                .singleElement()
                .asString()
                .contains("'hr' is unknown");
    }

    @Test
    void aSetOfRulesIsStoredWholeOrNotAtAll() {
        start();
        Map<String, String> many =
                IntStream.range(0, 1_000)
                        .boxed()
                        .collect(
                                Collectors.toMap(
                                        i -> "r" + i,
                                        i -> "deny publish on t" + i + ".# to user:u" + i));
        Map<String, String> flawed = Map.of("good", "deny call on f to user:u", "bad", "deny call");
        refused(ErrorCode.BAD_REQUEST, "rule 'bad'", () -> access.check(ada, flawed, Set.of()));
        refused(ErrorCode.BAD_REQUEST, "rule 'bad'", () -> access.change(ada, flawed, Set.of()));
        access.check(ada, many, Set.of());
        assertThat(access.storedRules(ada)).isEmpty();

        assertThat(access.change(ada, many, Set.of()).changed()).isTrue();
        assertThat(access.change(as("olga", "mpreg-operator"), many, Set.of("absent")).changed())
                .isFalse();
        refused(
                ErrorCode.LIMIT_REACHED,
                "1000",
                () -> access.put(ada, "more", "deny call on f to user:u"));
        start();
        assertThat(access.storedRules(ada)).isEqualTo(many);
    }

    @Test
    void anAdministratorWhoMayNotListTheRulesCannotGiveUpTheRightToChangeThem() {
        start("deny monitor on security.rules to user:ada");
        refused(ErrorCode.CONFLICT, "lock out", () -> access.block(ada, "ada", ""));
        refused(
                ErrorCode.CONFLICT,
                "rule 'r' would take",
                () -> access.put(ada, "r", "deny all on # to user:ada"));
    }

    @Test
    void theTopicsOfAFunctionCallItAgainWhenItsRightReturns() {
        start();
        WirePeer carl = ruled.connect("carl");
        expect(carl, "ok rpc.register 'function':'pay','topics':['orders.#']");
        access.put(ada, "r", "deny subscribe on orders.# to user:carl");
        access.remove(ada, "r");
        expect(ruled.connect("dora"), "ok publish 'topic':'orders.new','payload':1");
        assertThat(carl.push("rpc.invoke")).containsEntry("function", "pay");
    }

    @Test
    void otherPatternsDoNotFetchWhatANameHasCollectedOnADeniedTopic() {
        start();
        WirePeer carl = ruled.connect("carl");
        WirePeer dora = ruled.connect("dora");
        expect(
                carl,
                "ok subscribe 'subscription':'s','patterns':['pay.#'],'durable':'n','persistent':true");
        access.put(ada, "r", "deny subscribe on pay.# to user:carl");
        expect(dora, "ok publish 'topic':'pay.out','payload':1,'guarantee':'AT_LEAST_ONCE'");
        expect(
                carl,
                "ok subscribe 'subscription':'t','patterns':['news'],'durable':'n','persistent':true");
        expect(dora, "ok publish 'topic':'news','payload':2,'guarantee':'AT_LEAST_ONCE'");
        assertThat(carl.push("message")).containsEntry("topic", "news");
    }

    @Test
    void theRoleOfAStoredRuleCountsOnANodeThatListsOthers() {
        start("security.roles=hr");
        access.put(ada, "r", "deny publish on a to role:hr");
        start("security.roles=sales");
        assertThat(ruled.node.gate().listedRoles()).containsExactlyInAnyOrder("hr", "sales");
    }
}
