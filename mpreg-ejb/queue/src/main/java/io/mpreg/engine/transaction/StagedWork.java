package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.transaction.BranchForms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The first parts of work that is too long for one request of a connection. They are on the heap,
 * booked like prepared operations, until the last part takes them or the connection ends.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class StagedWork {
    /** The time without a part after which the client's next request drops a stage. */
    private static final Duration ABANDONED = Duration.ofMinutes(1);

    private static final class Stage {
        final List<DeferredOperation> operations = new ArrayList<>();
        final List<Acknowledgement> acknowledgements = new ArrayList<>();
        long bytes;
        long touched;
    }

    private final TransactionServices services;
    private final Clock clock;
    private final Caller caller;
    private final Map<Long, Stage> stages = new HashMap<>(0);
    private boolean closed;

    StagedWork(TransactionServices services, Clock clock, Caller caller) {
        this.services = services;
        this.clock = clock;
        this.caller = caller;
    }

    /** Checks a part and keeps it. After a refusal, the whole stage is gone. */
    public void add(BranchForms.Part part) {
        try {
            long bytes = 0;
            for (DeferredOperation operation : part.operations()) {
                services.runner().check(caller, operation);
                bytes += TransactionMemory.weight(operation.toBytes().length);
            }
            for (Acknowledgement one : part.acknowledgements()) {
                services.runner().check(caller, one);
                bytes += TransactionMemory.weight(one.queue().length() + one.delivery().length());
            }
            keep(part, bytes + TransactionMemory.weight(0));
        } catch (RuntimeException e) {
            remove(part.stage());
            throw e;
        }
    }

    private synchronized void keep(BranchForms.Part part, long bytes) {
        if (closed) {
            throw incomplete();
        }
        dropAbandoned();
        services.memory().reserve(caller.owner(), bytes);
        Stage stage = stages.computeIfAbsent(part.stage(), any -> new Stage());
        stage.operations.addAll(part.operations());
        stage.acknowledgements.addAll(part.acknowledgements());
        stage.bytes += bytes;
        stage.touched = clock.nanos();
    }

    /**
     * Returns the work that ends with a part.
     *
     * @param staged the number of operations and acknowledgements that came before it
     */
    public synchronized TransactionWork complete(BranchForms.Part last, int staged) {
        Stage stage = staged == 0 ? new Stage() : remove(last.stage());
        dropAbandoned();
        if (stage.operations.size() + stage.acknowledgements.size() != staged) {
            throw incomplete();
        }
        stage.operations.addAll(last.operations());
        stage.acknowledgements.addAll(last.acknowledgements());
        return new TransactionWork(stage.operations, stage.acknowledgements);
    }

    synchronized void close() {
        closed = true;
        List.copyOf(stages.keySet()).forEach(this::remove);
    }

    private void dropAbandoned() {
        if (!stages.isEmpty()) {
            long now = clock.nanos();
            Map.copyOf(stages)
                    .forEach(
                            (number, stage) -> {
                                if (now - stage.touched > ABANDONED.toNanos()) {
                                    remove(number);
                                }
                            });
        }
    }

    private synchronized Stage remove(long number) {
        Stage stage = stages.remove(number);
        if (stage == null) {
            return new Stage();
        }
        services.memory().release(caller.owner(), stage.bytes);
        return stage;
    }

    private static MpregException incomplete() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "this connection lacks earlier parts of the transaction; send all parts again",
                Map.of("field", "staged"));
    }
}
