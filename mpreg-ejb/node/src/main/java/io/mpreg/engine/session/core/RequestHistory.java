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
 * The last requests of a session. The oldest make room, and a series of equal requests takes one
 * place.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RequestHistory {

    private record Entry(
            String op, int count, long started, long ended, @Nullable ErrorCode failure) {}

    private final int capacity;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>(0);

    RequestHistory(int capacity) {
        this.capacity = capacity;
    }

    /** Adds requests with their monotonic times. The failure is null on success. */
    void add(String op, int count, long started, long ended, @Nullable ErrorCode failure) {
        if (capacity > 0 && count > 0) {
            Entry entry = new Entry(Fields.shortened(op), count, started, ended, failure);
            synchronized (entries) {
                if (entries.size() == capacity) {
                    entries.removeLast();
                }
                entries.addFirst(entry);
            }
        }
    }

    /** Returns the requests, newest first. */
    List<RecentRequest> read(Clock clock) {
        List<Entry> copy;
        synchronized (entries) {
            copy = List.copyOf(entries);
        }
        Instant zero = Instant.ofEpochMilli(clock.millis()).minusNanos(clock.nanos());
        return copy.stream()
                .flatMap(entry -> Collections.nCopies(entry.count(), request(entry, zero)).stream())
                .limit(capacity)
                .toList();
    }

    private static RecentRequest request(Entry entry, Instant zero) {
        ErrorCode failure = entry.failure();
        return new RecentRequest(
                entry.op(),
                zero.plusNanos(entry.started()),
                (entry.ended() - entry.started()) / 1e6,
                failure == null ? RecentRequest.OK : failure.id());
    }
}
