package io.mpreg.api.cdi.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.LogLines;
import io.mpreg.api.MpregClient;
import io.mpreg.api.cdi.Container;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.schedule.OverlapPolicy;
import io.mpreg.api.schedule.ScheduleSpec;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The schedules that annotations declare, and those that keep an application from starting. */
@SuppressWarnings("try") // the containers only have to run
class ScheduleDefinitionTest {

    @ApplicationScoped
    public static class Jobs {
        @MpregSchedule(cron = "${night.cron:0 3 * * *}", zone = "${night.zone}")
        void nightly() {}

        @MpregSchedule(
                name = "sweep",
                every = "15m",
                missed = MissedPolicy.ALL,
                overlap = OverlapPolicy.ALLOW)
        void sweep(Instant due) {}
    }

    private static final String NIGHTLY =
            "io.mpreg.api.cdi.schedule.ScheduleDefinitionTest.Jobs.nightly";

    private static final ScheduleSpec SWEEP =
            ScheduleSpec.of("sweep")
                    .every(Duration.ofMinutes(15))
                    .queue("mpreg-schedule.sweep")
                    .missed(MissedPolicy.ALL);

    private static List<ScheduleSpec> declared(MemoryNode node) throws InterruptedException {
        return node.declarations.poll(20, TimeUnit.SECONDS);
    }

    @Test
    void eachNodeIsToldTheSchedulesWithTheValuesOfTheirPlaceholders() throws Exception {
        List<ScheduleSpec> expected =
                List.of(
                        ScheduleSpec.of(NIGHTLY)
                                .cron("0 3 * * *")
                                .zone("Asia/Tokyo")
                                .queue("mpreg-schedule." + NIGHTLY)
                                .overlap(OverlapPolicy.SKIP),
                        SWEEP);
        try (LogLines log = new LogLines();
                SeContainer container =
                        Container.of(Map.of("night.zone", "Asia/Tokyo"), Jobs.class)) {
            for (String name : List.of("first", "second")) {
                try (MemoryNode node = MemoryNode.published(name)) {
                    assertThat(declared(node)).isEqualTo(expected);
                    assertThat(node.registered()).hasSize(2);
                }
            }
            assertThat(log.with("Once in the cluster: schedules Jobs.nightly, Jobs.sweep"))
                    .hasSize(1);
        }
    }

    @Test
    void aScheduleThatIsTurnedOffIsNeitherDeclaredNorRun() throws Exception {
        try (MemoryNode node = MemoryNode.published("n");
                SeContainer container =
                        Container.of(Map.of("mpreg.client.schedules-off", NIGHTLY), Jobs.class)) {
            assertThat(declared(node)).containsExactly(SWEEP);
            assertThat(node.registered()).containsExactly("consumer mpreg-schedule.sweep");
        }
    }

    @Test
    void allSchedulesCanBeTurnedOff() throws Exception {
        try (MemoryNode node = MemoryNode.published("n");
                SeContainer container =
                        Container.of(Map.of("mpreg.client.schedules-off", "all"), Jobs.class)) {
            assertThat(declared(node)).isEmpty();
            assertThat(node.registered()).isEmpty();
        }
    }

    @ApplicationScoped
    public static class Plain {
        @Inject MpregClient mpreg;
    }

    @Test
    void anApplicationWithoutSchedulesSaysSo() throws Exception {
        try (MemoryNode node = MemoryNode.published("n");
                SeContainer container = Container.of(Plain.class)) {
            assertThat(declared(node)).isEmpty();
        }
    }

    @ApplicationScoped
    public static class WrongMembers {
        @MpregSchedule(cron = "0 25 * * *")
        void hour() {}

        @MpregSchedule(cron = "0 3 30 2 *")
        void never() {}

        @MpregSchedule(cron = "@daily", zone = "Europe/Atlantis")
        void zone() {}

        @MpregSchedule
        void neither() {}

        @MpregSchedule(every = "1ms")
        void often() {}

        @MpregSchedule(every = "often")
        void word() {}

        @MpregSchedule(cron = "${unset}")
        void unset() {}

        @MpregSchedule(cron = "${open")
        void open() {}

        @MpregSchedule(every = "1h", name = "a b")
        void name() {}

        @MpregSchedule(every = "1h", missed = MissedPolicy.ALL)
        void all() {}

        @MpregSchedule(every = "1h", backoff = "soon")
        void backoff() {}

        @MpregSchedule(every = "1h")
        @MpregReplicas(2)
        void replicas() {}
    }

    @Test
    void aWrongMemberIsNamedWithItsMethod() {
        assertThatThrownBy(() -> Container.of(WrongMembers.class).close())
                .message()
                .containsPattern("hour\\(\\): cron: .*25")
                .containsPattern("never\\(\\): cron: .*never")
                .containsPattern("zone\\(\\): zone: .*Atlantis")
                .containsPattern("neither\\(\\): .*either cron or every")
                .containsPattern("often\\(\\): every: .*100 ms")
                .containsPattern("word\\(\\): every: .*duration")
                .containsPattern("unset\\(\\): cron: .*unset is not set")
                .containsPattern("open\\(\\): cron: .*placeholder")
                .containsPattern("name\\(\\): name: ")
                .containsPattern("all\\(\\): overlap: .*ALLOW")
                .containsPattern("backoff\\(\\): backoff: ")
                .containsPattern("replicas\\(\\): replicas: ");
    }

    @ApplicationScoped
    public static class WrongMethods {
        @MpregSchedule(every = "1h")
        void text(String due) {}

        @MpregSchedule(every = "1h")
        @MpregConsumer(queue = "q")
        void both(Instant due) {}

        @MpregSchedule(every = "1h", name = "same")
        void one() {}

        @MpregSchedule(every = "2h", name = "same")
        void other() {}
    }

    @Test
    void aWrongMethodIsNamed() {
        assertThatThrownBy(() -> Container.of(WrongMethods.class).close())
                .hasMessageContaining(
                        "text(String): it should have no parameter, or one of type Instant or ZonedDateTime")
                .hasMessageContaining("both(Instant): a schedule has a queue of its own")
                .hasMessageContaining("its name 'same' is that of");
    }
}
