package io.mpreg.engine.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.access.AccessEntry.Kind;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stored rules among secured nodes that restart and are cut off. */
class AccessClusterTest {
    private static final String DENIAL = "deny publish on pay.# to user:carl";

    @TempDir Path data;
    private SimulatedNodes nodes;

    private void start(String withoutMajority) {
        nodes =
                new SimulatedNodes(
                                1,
                                data,
                                given -> {
                                    Map<String, String> keys =
                                            Map.of(
                                                    "mpreg.node.id",
                                                    given.identity().node(),
                                                    "mpreg.transport.secured",
                                                    "true",
                                                    "mpreg.cluster.without-majority",
                                                    withoutMajority);
                                    return ConfigKeys.read(keys).node();
                                })
                        .inMemory();
        nodes.start("a", "b", "c");
        pass(10);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void pass(int seconds) {
        nodes.advance(Duration.ofSeconds(seconds));
    }

    private AccessRules at(String node) {
        return nodes.node(node).access();
    }

    private Permissions user(String node, String name, String role) {
        return nodes.node(node)
                .gate()
                .permissions(
                        new Caller("ws 127.0.0.1:1", name, Set.of(role), Caller.Origin.REMOTE));
    }

    private Permissions ada(String node) {
        return user(node, "ada", "mpreg-admin");
    }

    private boolean carlPublishes(String node) {
        return user(node, "carl", "mpreg-client").allows(Action.PUBLISH, "pay.out");
    }

    @Test
    void theAnswerComesWhenAConsumerOnAnotherNodeHasReturnedItsMessage() {
        start("auto");
        var owner = nodes.client("a").queues();
        owner.create(QueueSpec.named("pay"));
        nodes.await(owner.sendAsync("pay", QueueMessage.of(7)));
        List<Integer> got = new ArrayList<>();
        var consumer =
                nodes.node("b")
                        .client("shop", Codecs.plain())
                        .queues()
                        .<Integer>consume(
                                ConsumerSpec.of("pay").autoAck(false),
                                Integer.class,
                                delivery -> got.add(delivery.body()));
        pass(1);
        assertThat(got).containsExactly(7);

        assertThat(
                        at("c").put(ada("c"), "r", "deny consume on pay to application:shop")
                                .unanswered())
                .isEmpty();

        assertThat(consumer.ended())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(MpregAccessException.class);
        assertThat(owner.browse("pay", 10)).hasSize(1);
    }

    @Test
    void aNodeThatIsCutOffKeepsItsRulesChangesNoneAndCatchesUp() {
        start("auto");
        at("a").block(ada("a"), "eve", "");
        var subscription =
                nodes.client("c")
                        .topics()
                        .subscribe(SubscriptionSpec.of("pay.#"), Object.class, message -> {});
        nodes.network().isolate("c");

        assertThat(
                        at("b").put(
                                        ada("b"),
                                        "r",
                                        "deny all on pay.# to user:carl, application:test")
                                .unanswered())
                .containsExactly("c");
        assertThat(carlPublishes("a")).isFalse();
        assertThat(carlPublishes("c")).isTrue();
        assertThat(user("c", "eve", "mpreg-client").isBlocked()).isTrue();
        assertThatThrownBy(() -> at("c").unblock(ada("c"), "eve"))
                .isInstanceOf(MpregUnavailableException.class);

        nodes.network().heal();
        pass(10);
        assertThat(carlPublishes("c")).isFalse();
        assertThat(subscription.ended()).isCompletedExceptionally();
    }

    @Test
    void aStartingNodeHasItsStoredRulesAndAdmitsNoClientBeforeTheMissedOnes() {
        start("auto");
        at("a").put(ada("a"), "r", DENIAL);
        nodes.kill("c");
        pass(6);
        at("a").block(ada("a"), "eve", "");

        nodes.start(nodes.network().group("c"));
        assertThat(carlPublishes("c")).isFalse();
        assertThatThrownBy(user("c", "eve", "mpreg-client")::admit)
                .isInstanceOf(MpregUnavailableException.class);
        ada("c").admit();

        pass(5);
        assertThatThrownBy(user("c", "eve", "mpreg-client")::admit)
                .isInstanceOf(MpregAccessException.class);
        user("c", "carl", "mpreg-client").admit();
    }

    @Test
    void ofTwoAdministratorsWhoBlockEachOtherAtOnceOneRemains() {
        start("auto");
        Map<String, Boolean> succeeded = new HashMap<>();
        for (String[] attempt :
                List.of(new String[] {"b", "ada", "bob"}, new String[] {"c", "bob", "ada"})) {
            Permissions by = user(attempt[0], attempt[1], "mpreg-admin");
            nodes.network()
                    .time()
                    .schedule(
                            Duration.ZERO,
                            () -> {
                                assertThat(by.isBlocked()).isFalse();
                                try {
                                    succeeded.put(
                                            attempt[1],
                                            at(attempt[0]).block(by, attempt[2], "").changed());
                                } catch (MpregAccessException overtaken) {
                                    succeeded.put(attempt[1], false);
                                }
                            });
        }
        pass(5);
        assertThat(succeeded.values()).containsExactlyInAnyOrder(true, false);
        succeeded.forEach(
                (name, won) ->
                        assertThat(AccessRules.mayChange(user("a", name, "mpreg-admin")))
                                .isEqualTo(won));
    }

    @Test
    void changesThatWereMadeApartAreMergedWithTheirRemovals() {
        start("serve");
        at("a").put(ada("a"), "old", DENIAL);
        nodes.network().isolate("c");
        pass(20);
        assertThat(at("c").block(ada("c"), "eve", "").provisional()).isTrue();
        assertThat(at("a").remove(ada("a"), "old").provisional()).isFalse();

        nodes.network().heal();
        pass(15);
        for (String node : List.of("a", "b", "c")) {
            assertThat(carlPublishes(node)).isTrue();
            assertThat(user(node, "eve", "mpreg-client").isBlocked()).isTrue();
        }
    }

    @Test
    void aNodeThatWasExcludedLongAgoIsNamedAsUnanswered() {
        start("auto");
        nodes.network().isolate("c");
        pass(20);
        assertThat(at("a").put(ada("a"), "r", DENIAL).unanswered()).containsExactly("c");
    }

    @Test
    void aNodeWithAnEmptyDiskAdmitsNoClientUntilItHasTheRules() {
        start("auto");
        at("a").block(ada("a"), "eve", "");
        var group = nodes.network().group("d");
        nodes.network().isolate("d");
        nodes.start(group);
        pass(20);
        assertThatThrownBy(user("d", "eve", "mpreg-client")::admit)
                .isInstanceOf(MpregUnavailableException.class);

        nodes.network().heal();
        pass(10);
        assertThatThrownBy(user("d", "eve", "mpreg-client")::admit)
                .isInstanceOf(MpregAccessException.class);
        user("d", "carl", "mpreg-client").admit();
    }

    private void storeAsALaterRelease(byte[] book) {
        nodes.await(
                nodes.node("a")
                        .registry()
                        .orElseThrow()
                        .update(AccessBook.KIND, AccessBook.KEY, present -> Optional.of(book)));
    }

    @Test
    void anUnreadableRuleDeniesEverythingButItsRemoval() {
        start("auto");
        for (String text :
                List.of(
                        "deny publish on pay.# to network:guests",
                        "deny write on pay.# to user:carl",
                        "allow publish on news.# to network:guests")) {
            storeAsALaterRelease(
                    new AccessBook(List.of(AccessEntry.of(Kind.RULE, "r", text, 0))).toBytes());
            assertThat(carlPublishes("b")).as(text).isFalse();
            assertThat(at("b").rules(ada("b")).get(0).warnings())
                    .singleElement()
                    .asString()
                    .contains("denies everything");
            at("b").remove(ada("b"), "r");
            assertThat(carlPublishes("b")).isTrue();
        }
    }

    @Test
    void anUnreadableBookDeniesEverything() {
        start("auto");
        storeAsALaterRelease(
                "{\"entries\":[{\"kind\":\"QUOTA\"}]}".getBytes(StandardCharsets.UTF_8));
        assertThat(carlPublishes("b")).isFalse();
    }

    /** Sends 400 requests a second to each of some nodes for 10 s, and counts the admitted ones. */
    private int flood(String... targets) {
        int admitted = 0;
        for (int step = 0; step < 200; step++) {
            for (String node : targets) {
                Permissions carl = user(node, "carl", "mpreg-client");
                try {
                    for (int i = 0; i < 20; i++) {
                        carl.admitRequest();
                        admitted++;
                    }
                } catch (MpregLimitException refusal) {
                    assertThat(refusal.details()).containsKey("retryAfterMs");
                }
            }
            nodes.advance(Duration.ofMillis(50));
        }
        return admitted;
    }

    @Test
    void aLimitIsTheSameOnOneNodeAndOnThree() {
        start("auto");
        at("a").limit(ada("a"), "carl", 100, "");
        assertThat(flood("a", "b", "c")).isBetween(1_000, 1_200);
        pass(3);
        assertThat(flood("b")).isBetween(1_000, 1_200);
    }

    @Test
    void aFunctionOfARemoteClientReturnsWithItsRightUnlessItWasClosed() {
        start("auto");
        var provider = nodes.remoteClient("b").rpc();
        nodes.blocking(() -> provider.register(FunctionSpec.named("pay.kept"), call -> 7));
        var closed = nodes.client("b").rpc().register(FunctionSpec.named("pay.closed"), call -> 8);
        var caller = nodes.client("c").rpc();
        for (int round = 0; round < 2; round++) {
            at("a").put(ada("a"), "r", "deny register on pay.# to everyone");
            pass(1);
            assertThat(caller.functions("pay.#")).isEmpty();
            closed.close();

            at("a").remove(ada("a"), "r");
            pass(1);
            assertThat(caller.functions("pay.#")).hasSize(1);
            assertThat(nodes.blocking(() -> caller.call("pay.kept")).as(Integer.class))
                    .isEqualTo(7);
        }
    }
}
