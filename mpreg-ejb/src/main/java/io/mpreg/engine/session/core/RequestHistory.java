package io.mpreg.engine.session.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.monitor.RecentRequest;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.Fields;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last requests of a session. The oldest make room, and a run of equal requests takes one
 * place.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RequestHistory {

    private record Run(
            String op, int count, long started, long ended, @Nullable ErrorCode failure) {}

    private final int capacity;
    private final ArrayDeque<Run> runs = new ArrayDeque<>(0);

    RequestHistory(int capacity) {
        this.capacity = capacity;
    }

    /** Adds requests with their monotonic times. The failure is null on success. */
    void add(String op, int count, long started, long ended, @Nullable ErrorCode failure) {
        if (capacity > 0 && count > 0) {
            Run run = new Run(Fields.shortened(op), count, started, ended, failure);
            synchronized (runs) {
                if (runs.size() == capacity) {
                    runs.removeLast();
                }
                runs.addFirst(run);
            }
        }
    }

    /** Returns the requests, newest first. */
    List<RecentRequest> read(Clock clock) {
        List<Run> copy;
        synchronized (runs) {
            copy = List.copyOf(runs);
        }
        Instant zero = Instant.ofEpochMilli(clock.millis()).minusNanos(clock.nanos());
        return copy.stream()
                .flatMap(run -> Collections.nCopies(run.count(), request(run, zero)).stream())
                .limit(capacity)
                .toList();
    }

    private static RecentRequest request(Run run, Instant zero) {
        ErrorCode failure = run.failure();
        return new RecentRequest(
                run.op(),
                zero.plusNanos(run.started()),
                (run.ended() - run.started()) / 1e6,
                failure == null ? RecentRequest.OK : failure.id());
    }
}
