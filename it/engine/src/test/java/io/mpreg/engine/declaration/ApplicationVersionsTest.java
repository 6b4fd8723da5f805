package io.mpreg.engine.declaration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.wire.rpc.FunctionSignature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An application of edition 0.5 takes over what its other versions had. */
class ApplicationVersionsTest {
    private static final SubscriptionSpec AUDIT =
            SubscriptionSpec.of("t").durable("audit").persistent(true);

    private final RegistrySteps lab =
            new RegistrySteps(
                    1,
                    "mpreg.pubsub.durable-messages",
                    "4",
                    "mpreg.transport.secured",
                    "true",
                    "mpreg.security.rule.old",
                    "deny publish on salary to application:shop-1.0",
                    "mpreg.security.rule.all",
                    "deny publish on bonus to application:shop");

    @AfterEach
    void stop() {
        lab.close();
    }

    private MpregClient deploy(String node, String archive, String edition) {
        return lab.node(node)
                .client(
                        archive,
                        Codecs.inEdition(
                                new ApplicationCodec.Unbound(Codecs.plain()), Edition.of(edition)));
    }

    private List<Integer> read(MpregClient application, SubscriptionSpec name) {
        List<Integer> got = new ArrayList<>();
        Subscription subscription =
                application
                        .topics()
                        .<Integer>subscribe(
                                name, Integer.class, message -> got.add(message.body()));
        lab.pass(1_000);
        subscription.close();
        lab.pass(1_000);
        return got;
    }

    private static Runnable declare(MpregClient application, String... receivers) {
        return ((ApplicationDeclarer) application.schedules())
                .declareReceivers("shop", List.of(receivers));
    }

    private List<String> orphans() {
        lab.pass(60_000);
        return lab.client("a").monitor().alerts().items().stream()
                .filter(alert -> alert.type().equals("orphan"))
                .map(Alert::subject)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "0.4, shop-1.1, 0.5, true",
        "0.5, shop-1.1, 0.5, true",
        "0.4, shop-1.0, 0.5, true",
        "0.4, shop, 0.5, true",
        "0.4, shop-1.1, 0.4, false",
        "0.4, shop, 0.4, false",
        "0.5, shop-admin-1.0, 0.5, false"
    })
    void onlyAVersionOfTheNewEditionContinuesAName(
            String before, String archive, String edition, boolean continues) {
        lab.form("a");
        SubscriptionSpec inMemory = SubscriptionSpec.of("t").durable("screen");
        read(deploy("a", "shop-1.0", before), AUDIT);
        read(deploy("a", "shop-1.0", before), inMemory);
        lab.publish("a", "t", 1);

        assertThat(read(deploy("a", archive, edition), AUDIT)).hasSize(continues ? 1 : 0);
        assertThat(read(deploy("a", archive, edition), inMemory)).hasSize(continues ? 1 : 0);
    }

    @Test
    void twoVersionsShareANameDuringTheDeploymentAndTheOldOneFindsItAfterARollback() {
        lab.form("a", "b", "c");
        SubscriptionSpec shared = AUDIT.shared(true);
        List<String> got = new ArrayList<>();
        Subscription old =
                deploy("a", "shop-1.0", "0.4")
                        .topics()
                        .subscribe(
                                shared, Integer.class, message -> got.add("old " + message.body()));
        Subscription next =
                deploy("b", "shop-1.1", "0.5")
                        .topics()
                        .subscribe(
                                shared, Integer.class, message -> got.add("new " + message.body()));
        lab.publish("c", "t", 1);
        lab.pass(1_000);
        old.close();
        lab.publish("c", "t", 2);
        lab.pass(1_000);
        next.close();
        lab.publish("c", "t", 3);

        assertThat(got).containsExactly("old 1", "new 2");
        assertThat(read(deploy("b", "shop-1.0", "0.4"), shared)).containsExactly(3);
    }

    @Test
    void theNameThatWasReadLastGoesOnAndTheOthersRefuseNobody() {
        lab.form("a");
        read(deploy("a", "shop-1.0", "0.4"), AUDIT);
        read(deploy("a", "shop-1.1", "0.4"), AUDIT);
        lab.publish("a", "t", 1);
        read(deploy("a", "shop-1.0", "0.4"), AUDIT);
        lab.publish("a", "t", 2);

        assertThat(read(deploy("a", "shop-1.2", "0.5"), AUDIT)).containsExactly(2);
        assertThat(orphans()).singleElement().asString().contains("shop-1%2E1");

        // Both are full now, so only the stored choice tells them apart.
        IntStream.rangeClosed(3, 6).forEach(n -> lab.publish("a", "t", n));
        lab.stop("a");
        lab.start("a");
        assertThat(read(deploy("a", "shop-1.3", "0.5"), AUDIT)).containsExactly(3, 4, 5, 6);
    }

    @Test
    void anInheritedNameBecomesAnOrphanWhenItIsNoLongerDeclared() {
        lab.form("a");
        read(deploy("a", "shop-1.0", "0.4"), AUDIT);
        Runnable undeploy = declare(deploy("a", "shop-1.1", "0.5"), "name audit");
        read(deploy("a", "shop-1.1", "0.5"), AUDIT);
        undeploy.run();
        assertThat(orphans()).isEmpty();

        declare(deploy("a", "shop-1.2", "0.5"));
        assertThat(orphans()).singleElement().asString().contains("shop-1%2E0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"salary", "bonus"})
    void theRulesOfEachVersionApply(String topic) {
        lab.form("a");
        deploy("a", "shop-1.1", "0.4").topics().publish(topic, 1);

        assertThatThrownBy(() -> deploy("a", "shop-1.1", "0.5").topics().publish(topic, 1))
                .hasMessageContaining("rule");
    }

    @Test
    void aGuardedRegionOpensOnlyToASuccessor() {
        lab.form("a");
        String region = GuardedRegions.prefix("shop-1.0") + "tokens";
        deploy("a", "shop-1.0", "0.4").cache(region).put("k", "secret");

        assertThat(deploy("a", "shop-1.1", "0.5").cache(region).get("k", String.class))
                .contains("secret");
        for (MpregClient other :
                List.of(deploy("a", "shop-1.1", "0.4"), deploy("a", "desk-1.0", "0.5"))) {
            assertThatThrownBy(() -> other.cache(region).get("k", String.class))
                    .hasMessageContaining("guarded");
        }
    }

    @Test
    void aSuccessorWithdrawsTheSchedulesAndDefinitionsThatItNoLongerHas() {
        lab.form("a");
        ((ApplicationDeclarer) deploy("a", "shop-1.0", "0.4").schedules())
                .declare(
                        "shop-1.0",
                        List.of(ScheduleSpec.of("report").every(Duration.ofDays(1)).topic("t")),
                        List.of("queue q"));

        List<String> dropped =
                ((ApplicationDeclarer) deploy("a", "shop-1.1", "0.5").schedules())
                        .declare("shop", List.of(), List.of());

        assertThat(dropped).containsExactly("report");
        assertThat(lab.node("a").declarations().sources()).isEmpty();
    }

    private Map<String, List<FunctionSignature>> declare(
            String archive, String edition, String... definitions) {
        ((ApplicationDeclarer) deploy("a", archive, edition).schedules())
                .declare(Edition.of(edition).application(archive), List.of(), List.of(definitions));
        return lab.node("a").declarations().functions();
    }

    @Test
    void aSuccessorHasRemovedAFunctionOnlyIfItListsItsOwn() {
        lab.form("a");
        declare(
                "shop-1.0",
                "0.4",
                FunctionSignature.entry(
                        List.of(
                                new FunctionSignature(
                                        "pay",
                                        "1",
                                        List.of(),
                                        false,
                                        Optional.empty(),
                                        List.of()))));

        assertThat(declare("shop-1.1", "0.5", FunctionSignature.entry(List.of())))
                .isEqualTo(Map.of("pay", List.of()));
        assertThat(declare("shop", "0.4")).isEmpty();
    }
}
