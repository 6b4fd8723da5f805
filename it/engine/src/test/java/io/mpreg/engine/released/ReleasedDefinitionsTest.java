package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.guaranteed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.schedule.ScheduleInfo;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The definitions that {@link DataRecorder} stores or saves since 0.4.0 stay in force. Never
 * regenerate an archive.
 */
@ParameterizedClass
@ValueSource(strings = {"0.4.0/node", "0.4.0/cluster", "0.5.0/node", "0.5.0/cluster"})
@Tag("slow")
class ReleasedDefinitionsTest extends OpenedArchive {

    private static final Duration BEFORE_THE_MONTHLY_RUN = Duration.ofMinutes(62).minusSeconds(25);

    ReleasedDefinitionsTest(String name) {
        super(name);
    }

    @Test
    void aTriggerStoresCallsBeforeItsProviderIsBack() throws IOException {
        open(SOON);
        nodes.run(() -> ann.topics().publish(guaranteed("signups", "carl")));
        nodes.run(
                () ->
                        ann.rpc()
                                .register(
                                        FunctionSpec.named("greet"),
                                        call -> call.args().get(0).as(String.class)));
        nodes.eventually(
                () -> assertThat(nodes.waiting("a", "greetings")).containsOnlyOnce("carl"));
    }

    @Test
    void aStoredCallGetsTheRetriesOfItsNewProvider() throws IOException {
        open(SOON);
        AtomicInteger tries = new AtomicInteger();
        nodes.run(
                () ->
                        nodes.node("a")
                                .client(
                                        "shop",
                                        Codecs.inEdition(
                                                new ApplicationCodec.Unbound(Codecs.plain()),
                                                Edition.of("0.5")),
                                        Runnable::run)
                                .rpc()
                                .register(
                                        FunctionSpec.named("greet")
                                                .topics("signups")
                                                .publishTo("greeted"),
                                        call -> {
                                            if (tries.incrementAndGet() == 1) {
                                                throw new IllegalStateException("no mail server");
                                            }
                                            return call.args().get(0).as(String.class);
                                        }));
        // The stored call looks for a provider once a minute.
        nodes.idle(Duration.ofMinutes(1));
        nodes.eventually(() -> assertThat(nodes.waiting("a", "greetings")).containsExactly("bob"));
        assertThat(tries).hasValue(2);
    }

    @Test
    void aScheduleRunsOnTheFirstFriday() throws IOException {
        open(BEFORE_THE_MONTHLY_RUN);
        expect("monthly", "first Friday");
    }

    @Test
    void aRestoreKeepsBlocksAndTheAuthorsAndPausesOfSchedules() throws IOException {
        restore(BEFORE_THE_MONTHLY_RUN);
        assertThatThrownBy(
                        () ->
                                nodes.run(
                                        () ->
                                                DataRecorder.user(nodes, "a", "eve")
                                                        .queues()
                                                        .send("orders", 1)))
                .hasMessageContaining("blocked");
        assertThat(nodes.call(() -> ann.schedules().list()))
                .filteredOn(ScheduleInfo::paused)
                .extracting(ScheduleInfo::name)
                .containsExactly("resting");
        expect("monthly", "first Friday");
    }
}
