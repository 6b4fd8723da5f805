package io.mpreg.engine.access;

import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.wire.form.FieldTypes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The reports that make a user's limit hold for the whole cluster. Each node has a bucket with the
 * full rate, and debits it with the requests that the others have admitted. So no request waits for
 * another node, and a lost report only admits more.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class SharedRates implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** Reports the requests of each limited user since the last report. */
    private static final MemberQuestion<Map<String, Long>, Boolean> USAGE =
            MemberQuestion.of(
                            FrameType.ACCESS_USAGE,
                            BodyCodec.of(FieldTypes.WHOLE.byKey(FieldTypes.TEXT)),
                            BodyCodec.of(FieldTypes.FLAG))
                    .within(Duration.ofSeconds(2));

    private final Gate gate;
    private final Questions questions;
    private final SerialLoop loop;
    private final SerialLoop.Step reporting;

    SharedRates(Gate gate, Questions questions, Scheduler workers) {
        this.gate = gate;
        this.questions = questions;
        this.loop = workers.loop();
        this.reporting = loop.step(this::report);
        questions.answer(USAGE, Runnable::run, this::debit);
    }

    /** Keeps reporting for as long as any user is limited. */
    void watch() {
        if (!gate.userRates().isEmpty()) {
            reporting.wakeAfter(INTERVAL);
        }
    }

    private void report() {
        watch();
        Map<String, Long> usage = new HashMap<>();
        gate.userRates().forEach((user, bucket) -> usage.put(user, bucket.takenThenReset()));
        usage.values().removeIf(requests -> requests == 0);
        if (!usage.isEmpty()) {
            var unused = questions.askOthers(USAGE, usage);
        }
    }

    private boolean debit(Map<String, Long> usage) {
        gate.userRates().forEach((user, bucket) -> bucket.debit(usage.getOrDefault(user, 0L)));
        return true;
    }

    @Override
    public void close() {
        loop.close();
    }
}
