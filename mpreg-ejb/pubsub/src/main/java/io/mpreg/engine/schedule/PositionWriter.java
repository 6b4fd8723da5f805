package io.mpreg.engine.schedule;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.Tenure;
import io.mpreg.engine.time.SerialLoop;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Commits the positions that have changed, in batches and one batch at a time. A lost commit costs
 * only repeated sends, which the receivers drop.
 *
 * <p><b>Threads.</b> Confined to the loop of its {@link ScheduleRunner}.
 */
final class PositionWriter {

    private static final Logger LOG = System.getLogger(PositionWriter.class.getName());
    private static final Duration GATHERING = Duration.ofMillis(20);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(250);
    private static final int BATCH_BYTES = 256 << 10;
    private static final int WRITE_BYTES = 64;
    private static final int MAX_BYTES_PER_CHAR = 3;

    private final Tenure tenure;
    private final SerialLoop loop;
    private final Executor workers;
    private final Map<String, Firing> firings;
    private final Consumer<String> onCommitted;
    private final Set<String> changed = new LinkedHashSet<>();
    private boolean busy;
    private boolean failing;

    /**
     * Creates the writer of a tenure.
     *
     * @param workers runs the commits, which may wait for the disk
     * @param firings the schedules by name; the position of any other name is removed
     */
    PositionWriter(
            Tenure tenure,
            SerialLoop loop,
            Executor workers,
            Map<String, Firing> firings,
            Consumer<String> onCommitted) {
        this.tenure = tenure;
        this.loop = loop;
        this.workers = workers;
        this.firings = firings;
        this.onCommitted = onCommitted;
    }

    void changed(String name) {
        changed.add(name);
        writeAfter(GATHERING);
    }

    private void writeAfter(Duration pause) {
        if (!busy && !changed.isEmpty()) {
            busy = true;
            loop.after(pause, this::write);
        }
    }

    private void write() {
        List<Tenure.Write> batch = tenure.isValid() ? nextBatch() : List.of();
        if (batch.isEmpty()) {
            busy = false;
            writeAfter(AFTER_FAILURE);
            return;
        }
        CompletableFuture.completedFuture(batch)
                .thenComposeAsync(tenure::commit, workers)
                .whenCompleteAsync(
                        (done, failure) -> written(batch, Boolean.TRUE.equals(done), failure),
                        loop);
    }

    private List<Tenure.Write> nextBatch() {
        List<Tenure.Write> batch = new ArrayList<>();
        int bytes = 0;
        for (Iterator<String> names = changed.iterator();
                names.hasNext() && bytes < BATCH_BYTES; ) {
            String name = names.next();
            names.remove();
            Optional<Definition> read = tenure.find(Position.KIND, name);
            Firing firing = firings.get(name);
            Optional<byte[]> value = Optional.empty();
            if (firing != null) {
                read.map(Position::of).ifPresent(firing::committed);
                value = Optional.of(firing.position().toBytes());
            } else if (read.isEmpty() || tenure.find(StoredSchedule.KIND, name).isPresent()) {
                continue;
            }
            batch.add(new Tenure.Write(Position.KIND, name, read, value));
            bytes +=
                    WRITE_BYTES
                            + MAX_BYTES_PER_CHAR * name.length()
                            + value.map(one -> one.length).orElse(0);
        }
        return batch;
    }

    private void written(List<Tenure.Write> batch, boolean done, @Nullable Throwable failure) {
        MpregException error = failure == null ? null : ErrorCodec.typed(failure);
        if (error != null && error.code() != ErrorCode.UNAVAILABLE && !failing) {
            LOG.log(
                    Logger.Level.WARNING,
                    "schedules will stop, because their positions cannot be stored",
                    error);
            failing = true;
        }
        failing &= !done;
        for (Tenure.Write write : batch) {
            Firing firing = firings.get(write.key());
            if (!done) {
                changed.add(write.key());
            } else if (firing != null) {
                write.value().map(Position::of).ifPresent(firing::committed);
                onCommitted.accept(write.key());
            }
        }
        busy = false;
        writeAfter(done ? GATHERING : AFTER_FAILURE);
    }
}
