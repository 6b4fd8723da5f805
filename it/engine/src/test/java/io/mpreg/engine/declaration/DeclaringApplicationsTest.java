package io.mpreg.engine.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.wire.name.ArchiveName;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The applications and instances that decide whether a group without consumers is an orphan. */
class DeclaringApplicationsTest {

    private final RegistrySteps lab = new RegistrySteps(1);

    @AfterEach
    void stop() {
        lab.close();
    }

    private void start(String... nodes) {
        lab.form(nodes);
        lab.at("a").create(QueueSpec.named("q"));
    }

    private Runnable declare(String node, String application, String... receivers) {
        ScheduleClient client =
                lab.node(node)
                        .client(
                                application,
                                Codecs.inEdition(
                                        new ApplicationCodec.Unbound(Codecs.plain()),
                                        Edition.of("0.5")))
                        .schedules();
        Runnable stop =
                ((ApplicationDeclarer) client)
                        .declareReceivers(
                                ArchiveName.withoutVersion(application), List.of(receivers));
        lab.pass(100);
        return stop;
    }

    private boolean hasOrphan() {
        lab.pass(60_000);
        return lab.client("a").monitor().alerts().items().stream()
                .anyMatch(alert -> alert.type().equals("orphan"));
    }

    @ParameterizedTest
    @CsvSource({
        "shop-1.0, shop-1.1, true",
        "shop-1.0.0-SNAPSHOT, shop, true",
        "s3-sync-2-SNAPSHOT, s3-sync_v2.0.Final, true",
        "app1, app2, false",
        "shop-1, shop-2, false",
        "shop-1-1.0, shop-2-1.0, false"
    })
    void onlyAVersionOfTheSameApplicationGivesAReceiverUp(String first, String next, boolean same) {
        start("a");
        declare("a", first, "group q").run();
        declare("a", next);
        assertThat(hasOrphan()).isEqualTo(same);
    }

    @Test
    void aConnectionCannotSpeakForAnApplicationInTheServer() {
        start("a");
        declare("a", "shop", "group q").run();
        ((ApplicationDeclarer) lab.remoteClient("a").schedules())
                .declareReceivers("shop", List.of());
        assertThat(hasOrphan()).isFalse();
    }

    @Test
    void everyInstanceAndEveryApplicationHasToGiveItUp() {
        start("a", "b", "c");
        Runnable old = declare("b", "shop", "group q");
        declare("c", "shop");
        for (int look = 0; look < 3_000; look++) {
            lab.pass(10);
            assertThat(
                            lab.node("a")
                                    .declarations()
                                    .receivers()
                                    .isGivenUp(ReceiverKeys.ofGroup("q", "")))
                    .isFalse();
        }
        declare("b", "audit", "group q").run();
        old.run();
        declare("b", "shop");
        assertThat(hasOrphan()).isFalse();
        declare("b", "audit");
        assertThat(hasOrphan()).isTrue();
        declare("b", "shop", "group q");
        assertThat(hasOrphan()).isFalse();
    }

    @Test
    void anInstanceThatStartsSlowlyKeepsItsReceiverForFiveMinutes() {
        start("a", "b", "c");
        declare("b", "shop", "group q");
        declare("a", "shop");

        lab.stop("b");
        lab.start("b");
        lab.pass(180_000);
        assertThat(hasOrphan()).isFalse();

        lab.pass(60_000);
        assertThat(hasOrphan()).isTrue();
    }

    @Test
    void theRestartOfANodeDoesNotEndTheClaimsOfItsConnections() {
        start("a", "b", "c");
        ((ApplicationDeclarer) lab.remoteClient("b").schedules())
                .declareReceivers("shop", List.of("group q"));
        ((ApplicationDeclarer) lab.remoteClient("a").schedules())
                .declareReceivers("shop", List.of());
        lab.pass(1_000);

        lab.stop("b");
        lab.start("b");
        assertThat(hasOrphan()).isFalse();

        lab.pass(240_000);
        assertThat(hasOrphan()).isTrue();
    }
}
