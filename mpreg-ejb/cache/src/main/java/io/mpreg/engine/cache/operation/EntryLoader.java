package io.mpreg.engine.cache.operation;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheLoader;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.region.InFlightLoad;
import io.mpreg.engine.cache.region.KeyCoordination;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.SharedRegionState;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.spi.VariantKeys;
import io.mpreg.engine.cache.store.EntryAttributes;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.wire.cache.EntryOrigin;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Single-flight loading. If several callers miss a key at once, one loads it on its own thread and
 * the others wait.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class EntryLoader {

    /**
     * The longest wait of a remote client for its turn, which is below the timeout of its requests.
     */
    private static final Duration REMOTE_PATIENCE = Duration.ofSeconds(20);

    private final KeyCoordination keys;
    private final SharedRegionState shared;
    private final CacheEventPublisher events;
    private final UlidSource ulids;
    private final Duration timeout;

    public EntryLoader(
            SharedRegionState shared,
            CacheEventPublisher events,
            UlidSource ulids,
            Duration timeout,
            KeyCoordination keys) {
        this.keys = keys;
        this.ulids = ulids;
        this.shared = shared;
        this.events = events;
        this.timeout = timeout;
    }

    /** Returns the key of a call's result: that of a variant if another call has taken the key. */
    String keyOfCall(Region region, String key, String origin) {
        RegionEntry entry = region.peek(key);
        String holder;
        if (entry != null) {
            holder = entry.attributes().origin();
        } else {
            InFlightLoad load = shared.loads().first(new KeyRef(region.name(), key));
            holder = load == null ? EntryOrigin.NONE : load.origin();
        }
        return EntryOrigin.areOtherCalls(holder, origin) ? VariantKeys.of(key, origin) : key;
    }

    /** The arguments of a load. */
    record Request<T>(
            Region region,
            String key,
            Class<T> type,
            CacheLoader<T> loader,
            PutOptions options,
            ClientContext context,
            ChangeCause cause) {

        KeyRef id() {
            return new KeyRef(region.name(), key);
        }
    }

    @SuppressWarnings("ReferenceEquality") // LOOK_AGAIN is a marker and equals a loaded null
    <T> @Nullable T load(Request<T> request) {
        Thread self = Thread.currentThread();
        while (true) {
            InFlightLoad own = new InFlightLoad(request.id(), request.options(), self);
            InFlightLoad other = shared.loads().register(own);
            if (other != null && !EntryOrigin.fits(other.origin(), own.origin())) {
                // Neither the value nor the failure of that load concerns this caller.
                join(other, other.result().exceptionally(failure -> Payload.NULL), self);

                continue;
            }
            if (other != null) {
                Payload value = join(other, other.result(), self);
                if (value == InFlightLoad.LOOK_AGAIN) {
                    continue;
                }
                return request.context().codec().decode(value, request.type());
            }
            RegionEntry present = present(own, request.region());
            return present == null
                    ? loadInTurn(own, request)
                    : request.context().codec().decode(present.value(), request.type());
        }
    }

    /**
     * Returns an entry that appeared just before the load was registered, and ends the load in that
     * case. Callers that joined meanwhile must look again, because the entry may be gone by now.
     */
    private @Nullable RegionEntry present(InFlightLoad load, Region region) {
        RegionEntry present = region.peek(load.id().key(), load.origin());
        if (present != null) {
            shared.loads().unregister(load);
            load.result().complete(InFlightLoad.LOOK_AGAIN);
        }
        return present;
    }

    private <T> @Nullable T loadInTurn(InFlightLoad load, Request<T> request) {
        Optional<Payload> elsewhere = keys.awaitTurn(request.region(), load, timeout);
        if (elsewhere.isEmpty()) {
            return loadAndStore(load, request);
        }
        shared.loads().unregister(load);
        load.result().complete(elsewhere.get());
        return request.context().codec().decode(elsewhere.get(), request.type());
    }

    /** Reloads an entry on the caller's executor. After a failure the old entry stays. */
    <T> void refresh(Request<T> request, RegionEntry old) {
        try {
            request.context()
                    .callbacks()
                    .execute(
                            () -> {
                                Object before =
                                        Correlation.enter(
                                                request.cause().correlation().orElse(null));
                                try {
                                    reload(request);
                                } finally {
                                    Correlation.leave(before);
                                    old.endRefresh();
                                }
                            });
        } catch (RejectedExecutionException busy) {
            old.endRefresh();
        }
    }

    private <T> void reload(Request<T> request) {
        InFlightLoad load =
                new InFlightLoad(request.id(), request.options(), Thread.currentThread());
        if (shared.loads().register(load) == null) {
            try {
                loadAndStore(load, request);
                request.region().counters().countRefresh();
            } catch (MpregException failed) {
                // The old entry stays, and its next reader tries again.
            }
        }
    }

    /** Registers a load that other callers can join; empty if the key has an entry or a load. */
    public Optional<ReservedLoad> reserve(
            Region region, String key, PutOptions options, ChangeCause cause) {
        InFlightLoad own = new InFlightLoad(new KeyRef(region.name(), key), options, null);
        return shared.loads().register(own) == null && present(own, region) == null
                ? Optional.of(new ReservedLoad(own, region, options, cause, null))
                : Optional.empty();
    }

    /**
     * Registers a load that runs outside the node. It may never complete, so no caller can join it.
     *
     * @param old the entry being refreshed, or null
     */
    ReservedLoad reserveDetached(
            Region region,
            String key,
            PutOptions options,
            ChangeCause cause,
            @Nullable RegionEntry old) {
        InFlightLoad own = new InFlightLoad(new KeyRef(region.name(), key), options, null);
        shared.loads().registerDetached(own, ulids.next().toString());
        return new ReservedLoad(own, region, options, cause, old);
    }

    /** A load whose value the holder of a reservation supplies. */
    public final class ReservedLoad {

        private final InFlightLoad load;
        private final Region region;
        private final PutOptions options;
        private final ChangeCause cause;
        private final @Nullable RegionEntry old;
        private final AtomicBoolean queued = new AtomicBoolean();
        private final long start = shared.clock().nanos();

        private ReservedLoad(
                InFlightLoad load,
                Region region,
                PutOptions options,
                ChangeCause cause,
                @Nullable RegionEntry old) {
            this.load = load;
            this.region = region;
            this.options = options;
            this.cause = cause;
            this.old = old;
        }

        String generation() {
            return load.generation() + load.origin();
        }

        CompletableFuture<Optional<Payload>> turn() {
            if (queued.getAndSet(true)) {
                throw MpregRequestException.field(
                        "reservation", "it has asked for its turn before");
            }
            return keys.turn(
                    region,
                    load,
                    timeout.compareTo(REMOTE_PATIENCE) < 0 ? timeout : REMOTE_PATIENCE);
        }

        public PutOptions options() {
            return options;
        }

        /** Stores the value and returns its entry, or null if the value was not stored. */
        public @Nullable RegionEntry keep(Payload value, PutOptions how) {

            long took = shared.clock().nanos() - start;

            // Before completing the load, because invalid options must leave it open.
            EntryAttributes attributes = attributes(region, load, how, took);
            if (!load.result().complete(value)) {
                return null;
            }
            RegionEntry kept = region.writer().keep(load, value, attributes);
            region.counters().countLoad(took);
            if (old != null) {
                old.endRefresh();
                region.counters().countRefresh();
            }
            if (kept != null) {
                events.written(kept, cause);
            }
            return kept;
        }

        public void abandon() {
            shared.loads().unregister(load);
            if (load.result()
                            .completeExceptionally(
                                    failed(
                                            load.id(),
                                            "its reservation was closed without a value",
                                            null))
                    && old != null) {
                old.endRefresh();
            }
        }
    }

    private <T> @Nullable T loadAndStore(InFlightLoad load, Request<T> request) {
        boolean stored = false;
        try {
            long start = shared.clock().nanos();
            T loaded = run(load.id(), request.loader());
            long took = shared.clock().nanos() - start;
            Payload value = request.context().encodeCounted(loaded);
            RegionEntry kept =
                    request.region()
                            .writer()
                            .keep(
                                    load,
                                    value,
                                    attributes(request.region(), load, request.options(), took));
            stored = true;
            load.result().complete(value);
            request.region().counters().countLoad(took);
            if (kept != null) {
                events.written(kept, request.cause());
            }
            return loaded;
        } catch (MpregException e) {
            load.result().completeExceptionally(e);
            throw e;
        } finally {
            shared.loads().unregister(load);
            if (!stored) {
                load.result()
                        .completeExceptionally(
                                failed(load.id(), "its thread ended abruptly", null));
            }
        }
    }

    private static EntryAttributes attributes(
            Region region, InFlightLoad load, PutOptions options, long took) {
        PutOptions costed =
                options.cost().isZero() ? options.cost(Duration.ofNanos(took)) : options;
        return region.writer().attributes(VariantKeys.options(load.id().key(), costed));
    }

    private static <T> @Nullable T run(KeyRef id, CacheLoader<T> loader) {
        try {
            return loader.load(id.key());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed(id, "it was interrupted", e);
        } catch (Exception e) {
            throw failed(id, e.toString(), e);
        }
    }

    private Payload join(InFlightLoad load, CompletableFuture<Payload> result, Thread self) {
        if (!shared.loads().beginWait(load, self)) {
            throw MpregException.of(
                    ErrorCode.EXECUTION_FAILED,
                    "the load of '"
                            + load.id()
                            + "' would wait for itself: a loader asks, directly or through others,"
                            + " for a key that is loaded because of it",
                    details(load.id()));
        }
        try {
            return result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw copyFailure(load.id(), e.getCause());
        } catch (TimeoutException e) {
            throw MpregException.of(
                    ErrorCode.TIMED_OUT,
                    "another caller's load of '"
                            + load.id()
                            + "' did not end within "
                            + timeout
                            + " (mpreg.cache.load-timeout)",
                    details(load.id()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw MpregException.of(
                    ErrorCode.CANCELLED,
                    "interrupted while another caller loaded '" + load.id() + "'",
                    details(load.id()),
                    e);
        } finally {
            shared.loads().endWait(self);
        }
    }

    /** Copies a failure so that it has the waiting caller's stack trace. */
    private static MpregException copyFailure(KeyRef id, @Nullable Throwable failure) {
        if (failure instanceof MpregException known) {
            Throwable cause = known.getCause() == null ? known : known.getCause();
            return MpregException.of(
                    known.code(), String.valueOf(known.getMessage()), known.details(), cause);
        }
        return failed(id, String.valueOf(failure), failure);
    }

    private static MpregException failed(KeyRef id, String reason, @Nullable Throwable cause) {
        return MpregException.of(
                ErrorCode.EXECUTION_FAILED,
                "the loader of '" + id + "' failed: " + reason,
                details(id),
                cause);
    }

    private static Map<String, String> details(KeyRef id) {
        return Map.of("region", id.region(), "key", id.key());
    }

    /** Reports the loads under way. */
    public void activities(Consumer<Activity> sink) {
        shared.loads().activities(sink);
    }
}
