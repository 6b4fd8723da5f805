package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.access.AccessRules;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.registry.RegistrySteps;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        MOVE
    }

    private final RegistrySteps lab =
            new RegistrySteps(1, "mpreg.transport.secured", "true").form("a", "b", "c");
    private final Permissions admin = lab.node("c").gate().permissions(user("ada", "mpreg-admin"));
    private final AccessRules access = lab.node("c").access();
    private final MpregClient hr = client("c", "hr");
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

    private void attachAll() {
        for (GuardedWay way : GuardedWay.values()) {
            try {
                way.attach(client("a", "bob"), () -> effects.add(way));
            } catch (MpregAccessException denied) {
                // Only the effects count.
            }
        }
        lab.pass(1_000);
    }

    private void provoke() {
        for (String topic : List.of(GuardedWay.SECRET, GuardedWay.PUBLIC)) {
            lab.await(
                    hr.topics()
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
        "BLOCK,NONE",
        "BLOCK,RESTART",
        "BLOCK,MOVE"
    })
    void nothingIsReadOrCausedUntilTheRightReturns(Denial denial, Event event) {
        for (GuardedWay way : GuardedWay.values()) {
            way.observe(hr, () -> effects.add(way));
            way.store(client("a", "bob"), hr);
        }
        attachAll();
        if (denial == Denial.RULE) {
            access.put(admin, "pay", "deny all on payroll.# to user:bob");
        } else {
            access.block(admin, "bob", "left");
        }
        lab.pass(500);
        effects.clear();
        if (event != Event.NONE) {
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
            access.remove(admin, "pay");
        } else {
            access.unblock(admin, "bob");
        }
        attachAll();
        provoke();
        assertThat(effects).containsExactly(GuardedWay.values());
    }
}
