package io.mpreg.engine.session.cache;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheEntry;
import io.mpreg.api.cache.CacheLookup;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.spi.QueuedReservation;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.wire.Fields;
import io.mpreg.wire.cache.EntryForms;
import io.mpreg.wire.cache.EntryOrigin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The operation {@code cache.get}. It is a hot path, and so reads and replies by hand. */
final class CacheReads {

    private final SessionReservations reservations;

    CacheReads(SessionReservations reservations) {
        this.reservations = reservations;
    }

    void get(CacheClient cache, String correlation, Fields fields, PendingReply answer) {
        String key = fields.text("key");
        if (fields.has("reservation")) {
            awaitTurn(cache, correlation, key, fields, answer);
            return;
        }
        boolean metadata = fields.flag("metadata", false);
        List<@Nullable Object> reservation = List.of();
        Optional<Value> value;
        if (fields.flag("reserve", false)) {
            if (fields.has("origin")) {
                throw fields.invalid("origin", "with reserve: true, give it as one of the tags");
            }
            PutOptions options = EntryForms.OPTIONS.read(fields);
            CacheLookup found = cache.getOrReserve(key, options);
            value = found.value();
            if (found.reservation().isPresent()) {
                CacheReservation reserved = found.reservation().get();
                reservation =
                        List.of(
                                "reservation",
                                reservations.add(cache.region(), key, options, reserved),
                                "generation",
                                reserved.generation(),
                                "queues",
                                true);
            }
        } else {
            for (String name : List.of("tags", "dependsOn")) {
                if (fields.has(name)) {
                    throw fields.invalid(name, "it needs reserve: true");
                }
            }
            String origin = origin(fields.text("origin", EntryOrigin.NONE));
            value = cache.getFitting(key, origin);
        }
        Optional<CacheEntry> entry =
                metadata && value.isPresent() ? cache.entry(key) : Optional.empty();
        List<@Nullable Object> reply = new ArrayList<>(10);
        Collections.addAll(reply, "found", value.isPresent());
        if (value.isPresent()) {
            Collections.addAll(reply, "value", entry.map(CacheEntry::value).orElse(value.get()));
        }
        if (entry.isPresent()) {
            Collections.addAll(reply, "metadata", EntryForms.METADATA.json(entry.get().metadata()));
        }
        reply.addAll(reservation);
        Collections.addAll(reply, "correlationId", correlation);
        answer.ok(reply.toArray());
    }

    /** Checks the field {@code origin} of a read. */
    static String origin(String text) {
        if (!text.isEmpty() && !EntryOrigin.isOrigin(text)) {
            throw MpregRequestException.field(
                    "origin", "it is not the origin of a Java type; leave it out");
        }
        return text;
    }

    private void awaitTurn(
            CacheClient cache, String correlation, String key, Fields fields, PendingReply answer) {
        for (String name : List.of("metadata", "reserve", "tags", "dependsOn", "origin")) {
            if (fields.has(name)) {
                throw fields.invalid(name, "it cannot be combined with reservation");
            }
        }
        CacheReservation reserved =
                reservations.find(fields.text("reservation"), cache.region(), key);
        CompletableFuture<Optional<Payload>> turn =
                reserved instanceof QueuedReservation queued
                        ? queued.turn()
                        : CompletableFuture.completedFuture(Optional.empty());
        answer.okWhenDone(
                turn,
                value ->
                        value.isPresent()
                                ? new Object[] {
                                    "found",
                                    true,
                                    "value",
                                    value.get(),
                                    "correlationId",
                                    correlation
                                }
                                : new Object[] {"found", false, "correlationId", correlation});
    }
}
