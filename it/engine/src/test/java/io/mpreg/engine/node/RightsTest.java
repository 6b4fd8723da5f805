package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.access.AccessRules;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.engine.registry.SavedCluster;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each {@link GuardedWay} after bob has lost his right, and after he has got it back. He works at
 * node a.
 */
@Tag("slow")
class RightsTest {
    private enum Denial {
        RULE,
        BLOCK
    }

    private enum Event {
        NONE,
        RESTART,
        MOVE,
        RESTORE
    }

    private static final Caller REMOTE_BOB =
            new Caller("http 127.0.0.1:1", "bob", Set.of("mpreg-client"), Caller.Origin.REMOTE);

    private final RegistrySteps lab =
            new RegistrySteps(
                            1,
                            "mpreg.transport.secured",
                            "true",
                            "mpreg.security.rule.inspect",
                            "allow transport on transaction.get to user:bob",
                            "mpreg.security.rule.approve",
                            "allow signal on payroll.approved to user:bob",
                            "mpreg.security.rule.desk",
                            "allow cancel on desk.# to user:bob")
                    .form("a", "b", "c");
    private final Set<GuardedWay> effects = EnumSet.noneOf(GuardedWay.class);

    @AfterEach
    void stop() {
        lab.close();
    }

    private static Caller user(String name, String role) {
        return new Caller("shop", name, Set.of(role), Caller.Origin.LOCAL);
    }

    private MpregClient client(String node, String user) {
        return lab.node(node).client(user(user, "mpreg-client"), Codecs.plain(), Runnable::run);
    }

    private Permissions admin() {
        return lab.node("c").gate().permissions(user("ada", "mpreg-admin"));
    }

    private AccessRules access() {
        return lab.node("c").access();
    }

    private MpregClient hr() {
        return lab.node("c")
                .client(
                        user("hr", "mpreg-client"),
                        Codecs.inEdition(
                                new ApplicationCodec.Unbound(Codecs.plain()), Edition.of("0.5")),
                        Runnable::run);
    }

    private void attachAll() {
        for (GuardedWay way : GuardedWay.values()) {
            way.offer(client("a", "hr"));
            try {
                way.attach(client("a", "bob"), () -> effects.add(way));
                way.request(lab.node("a").sessions().detached(REMOTE_BOB), () -> effects.add(way));
            } catch (MpregAccessException denied) {
                // Only the effects count.
            }
        }
        lab.pass(1_000);
    }

    private void provoke() {
        for (GuardedWay way : GuardedWay.values()) {
            try {
                way.act(
                        lab.node("a").client(REMOTE_BOB, Codecs.plain(), Runnable::run),
                        hr(),
                        () -> effects.add(way));
            } catch (MpregAccessException denied) {
                // Only the effects count.
            }
        }
        for (String topic : List.of(GuardedWay.SECRET, GuardedWay.PUBLIC)) {
            lab.await(
                    hr().topics()
                            .publishAsync(
                                    Publication.on(topic)
                                            .payload(1)
                                            .guarantee(Guarantee.AT_LEAST_ONCE)));
        }
        lab.pass(65_000);
    }

    @ParameterizedTest
    @CsvSource({
        "RULE,NONE",
        "RULE,RESTART",
        "RULE,MOVE",
        "RULE,RESTORE",
        "BLOCK,RESTORE",
        "BLOCK,NONE",
        "BLOCK,RESTART",
        "BLOCK,MOVE"
    })
    void nothingIsReadOrCausedUntilTheRightReturns(
            Denial denial, Event event, @TempDir Path uploads) {
        openDesk();
        for (GuardedWay way : GuardedWay.values()) {
            way.observe(hr(), () -> effects.add(way));
            way.store(client("a", "bob"), hr());
        }
        attachAll();
        deny(denial);
        effects.clear();
        if (event == Event.RESTORE) {
            SavedCluster.replaceDisks(lab, uploads);
            Stream.of(GuardedWay.values())
                    .forEach(way -> way.observe(hr(), () -> effects.add(way)));
        } else if (event != Event.NONE) {
            if (event == Event.MOVE) {
                lab.leave("a");
            } else {
                lab.cutPower("a");
            }
            lab.start("a");
        }
        attachAll();
        provoke();
        assertThat(effects).isEmpty();

        if (denial == Denial.RULE) {
            access().remove(admin(), "pay");
            openDesk();
        } else {
            access().unblock(admin(), "bob");
        }
        attachAll();
        provoke();
        assertThat(effects).containsExactly(GuardedWay.values());
    }

    @ParameterizedTest
    @EnumSource(Denial.class)
    void nothingIsReadOrCausedThatWasDeniedBefore(Denial denial) {
        openDesk();
        deny(denial);
        for (GuardedWay way : GuardedWay.values()) {
            way.observe(hr(), () -> effects.add(way));
            try {
                way.store(client("a", "bob"), hr());
            } catch (MpregAccessException denied) {
                // Only the effects count.
            }
        }
        attachAll();
        provoke();
        assertThat(effects).isEmpty();
    }

    @Test
    void unbindingAJmsSubscriptionDoesNotOpenItsMessages() {
        String queue = "jms.durable.own.1";
        QueueClient bob = client("a", "bob").queues();
        bob.create(QueueSpec.named(queue));
        bob.bind(QueueBinding.of(queue, GuardedWay.SECRET));
        openDesk();
        deny(Denial.RULE);
        assertThatThrownBy(() -> bob.unbind(queue, List.of()))
                .isInstanceOf(MpregAccessException.class);
    }

    private void openDesk() {
        access().put(admin(), "call", "allow call on # to user:bob");
        access().put(
                        admin(),
                        "repair",
                        "allow administer on tray.#, payroll.failed, payroll.refused to user:bob");
        access().put(admin(), "provide", "allow administer on desk.tax to user:bob");
    }

    private void deny(Denial denial) {
        if (denial == Denial.RULE) {
            access().remove(admin(), "call");
            access().remove(admin(), "provide");
            access().put(admin(), "pay", "deny all, signal on payroll.# to user:bob");
        } else {
            access().block(admin(), "bob", "left");
        }
        lab.pass(500);
    }
}
