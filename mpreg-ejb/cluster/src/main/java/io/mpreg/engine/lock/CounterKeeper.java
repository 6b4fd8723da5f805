package io.mpreg.engine.lock;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.counter.CounterInfo;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Ledger;
import io.mpreg.engine.registry.spi.Ledger.Batch;
import io.mpreg.engine.registry.spi.Tenure;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.lock.CounterForms;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The counters during one tenure. Each is a definition that holds its value.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CounterKeeper implements AutoCloseable {

    /** Of two values of one counter, the higher one counts. */
    static final DefinitionKind KIND =
            new DefinitionKind(
                    "counter",
                    (present, arriving) ->
                            (value(arriving.value()) > value(present.value()) ? arriving : present)
                                    .value());

    private static final BodyCodec<Long> VALUE =
            BodyCodec.binary((value, out) -> out.number(value), BinaryReader::number);

    /** It must not be repeated once it may have counted. */
    static final MemberQuestion<CounterForms.Addition, Long> ADD =
            MemberQuestion.of(
                            FrameType.COUNTER_ADD,
                            BodyCodec.<CounterForms.Addition>binary(
                                    (add, out) -> out.text(add.counter()).number(add.by()),
                                    in -> new CounterForms.Addition(in.text(), in.number())),
                            VALUE)
                    .amongCalls()
                    .within(Duration.ofSeconds(8));

    static final MemberQuestion<String, Long> GET =
            MemberQuestion.of(FrameType.COUNTER_GET, LockQuestions.NAME, VALUE).amongCalls();

    static final MemberQuestion<String, Boolean> REMOVE =
            MemberQuestion.of(FrameType.COUNTER_REMOVE, LockQuestions.NAME, LockQuestions.FLAG);

    static final MemberQuestion<Nothing, List<CounterInfo>> LIST =
            MemberQuestion.of(
                    FrameType.COUNTER_LIST, BodyCodec.NOTHING, BodyCodec.listOf(CounterInfo.class));

    /** Raises a counter to at least a value. */
    static final MemberQuestion<CounterInfo, Long> RAISE =
            MemberQuestion.of(FrameType.BACKUP_COUNTER, BodyCodec.of(CounterInfo.class), VALUE);

    /** Raises the fence of the locks to at least a value, and returns it. */
    static final MemberQuestion<Long, Long> FENCE =
            MemberQuestion.of(FrameType.BACKUP_FENCE, VALUE, VALUE);

    private final Ledger ledger;
    final Allowance counters;

    CounterKeeper(LockContext context, Tenure tenure) {
        Allowance all =
                new Allowance(
                        context.memory(),
                        context.settings().maxCounters(),
                        "counters",
                        "mpreg.lock.max-counters");
        this.counters = all;
        this.ledger =
                new Ledger(
                        tenure,
                        context.platform(),
                        context.questions(),
                        batch -> all.set(batch.keys(KIND).size()));
        ledger.maintain(batch -> {});
    }

    private static long value(byte[] stored) {
        return VALUE.read(stored);
    }

    private static long valueIn(Batch batch, String counter) {
        return batch.get(KIND, counter).map(CounterKeeper::value).orElse(0L);
    }

    CompletableFuture<Long> add(CounterForms.Addition addition) {
        return ledger.decide(
                batch -> {
                    long before = valueIn(batch, addition.counter());
                    if (addition.by() > Long.MAX_VALUE - before) {
                        throw MpregRequestException.field(
                                "by",
                                "the counter is at "
                                        + before
                                        + ", and cannot exceed "
                                        + Long.MAX_VALUE);
                    }
                    if (before == 0) {
                        counters.check();
                        counters.add(1);
                    }
                    batch.put(KIND, addition.counter(), VALUE.write(before + addition.by()));
                    return before + addition.by();
                });
    }

    CompletableFuture<Long> raise(CounterInfo least) {
        return ledger.decide(
                batch -> {
                    long before = valueIn(batch, least.counter());
                    if (least.value() > before) {
                        if (before == 0) {
                            counters.check();
                            counters.add(1);
                        }
                        batch.put(KIND, least.counter(), VALUE.write(least.value()));
                    }
                    return Math.max(before, least.value());
                });
    }

    CompletableFuture<Long> get(String counter) {
        return ledger.decide(batch -> valueIn(batch, counter));
    }

    CompletableFuture<Boolean> remove(String counter) {
        return ledger.decide(
                batch -> {
                    if (valueIn(batch, counter) == 0) {
                        return false;
                    }
                    batch.remove(KIND, counter);
                    // A counter that was imported during the tenure was never counted.
                    counters.set(Math.max(0, counters.count() - 1));
                    return true;
                });
    }

    CompletableFuture<List<CounterInfo>> list() {
        return ledger.decide(
                batch ->
                        batch.keys(KIND).stream()
                                .map(counter -> new CounterInfo(counter, valueIn(batch, counter)))
                                .toList());
    }

    @Override
    public void close() {
        ledger.close();
        ledger.execute(() -> counters.set(0));
    }
}
