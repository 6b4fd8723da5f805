package io.mpreg.engine.cache;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheLoader;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.peer.KeyRef;
import io.mpreg.engine.cache.peer.Traits;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.time.UlidSource;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Loads what a region does not have: of the callers that miss a key at the same time one loads, on
 * its own thread, and the others wait for it.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class Loading {

    private final Ledger ledger;
    private final Announcer announcer;
    private final UlidSource ulids;
    private final Duration patience;

    Loading(Ledger ledger, Announcer announcer, UlidSource ulids, Duration patience) {
        this.ulids = ulids;
        this.ledger = ledger;
        this.announcer = announcer;
        this.patience = patience;
    }

    /** What is loaded, for whom and by which means. */
    record Request<T>(
            Region region,
            String key,
            Class<T> type,
            CacheLoader<T> loader,
            PutOptions options,
            ClientContext context,
            Cause cause) {

        KeyRef id() {
            return new KeyRef(region.name(), key);
        }
    }

    <T> @Nullable T load(Request<T> request) {
        Thread self = Thread.currentThread();
        while (true) {
            Flight mine = new Flight(request.id(), request.options(), self);
            Flight other = ledger.flights().board(mine);
            if (other != null) {
                Payload value = join(other, self);
                if (value == Flight.LOOK_AGAIN) {
                    continue;
                }
                return request.context().codec().decode(value, request.type());
            }
            Entry present = present(mine, request.region());
            return present == null
                    ? fly(mine, request)
                    : request.context().codec().decode(present.value(), request.type());
        }
    }

    /**
     * The entry of a key whose load has just begun: one that ended just before has left it. Who has
     * joined meanwhile looks for it too, since it may be gone by now.
     */
    private @Nullable Entry present(Flight flight, Region region) {
        Entry present = region.peek(flight.id().key());
        if (present != null) {
            ledger.flights().land(flight);
            flight.result().complete(Flight.LOOK_AGAIN);
        }
        return present;
    }

    /**
     * Loads an entry anew on the caller's executor. If that fails the entry stays, and the next
     * reader that finds it old tries again.
     */
    <T> void refresh(Request<T> request, Entry old) {
        try {
            request.context()
                    .callbacks()
                    .execute(
                            () -> {
                                Object before =
                                        Correlation.enter(
                                                request.cause().correlation().orElse(null));
                                try {
                                    refreshed(request);
                                } finally {
                                    Correlation.leave(before);
                                    old.endRefresh();
                                }
                            });
        } catch (RejectedExecutionException busy) {
            old.endRefresh();
        }
    }

    private <T> void refreshed(Request<T> request) {
        Flight flight = new Flight(request.id(), request.options(), Thread.currentThread());
        if (ledger.flights().board(flight) == null) {
            try {
                fly(flight, request);
                request.region().meters().countRefresh();
            } catch (MpregException failed) {
                // The old entry stays, and its next reader tries again.
            }
        }
    }

    /** Reserves the place of a value, for which others wait; empty if there is one, or will be. */
    Optional<Place> reserve(Region region, String key, PutOptions options, Cause cause) {
        Flight mine = new Flight(new KeyRef(region.name(), key), options, null);
        return ledger.flights().board(mine) == null && present(mine, region) == null
                ? Optional.of(new Place(mine, region, options, cause, null))
                : Optional.empty();
    }

    /**
     * Reserves the place of a value that somebody outside the node loads. Nobody waits for it, so
     * it may never come.
     *
     * @param old the entry that is to be replaced; null if there is none
     */
    Place reserveApart(
            Region region, String key, PutOptions options, Cause cause, @Nullable Entry old) {
        Flight mine = new Flight(new KeyRef(region.name(), key), options, null);
        ledger.flights().boardApart(mine, ulids.next().toString());
        return new Place(mine, region, options, cause, old);
    }

    /** A load that somebody else carries out. */
    final class Place {

        private final Flight flight;
        private final Region region;
        private final PutOptions options;
        private final Cause cause;
        private final @Nullable Entry old;
        private final long start = ledger.clock().nanos();

        private Place(
                Flight flight,
                Region region,
                PutOptions options,
                Cause cause,
                @Nullable Entry old) {
            this.flight = flight;
            this.region = region;
            this.options = options;
            this.cause = cause;
            this.old = old;
        }

        String generation() {
            return flight.generation();
        }

        PutOptions options() {
            return options;
        }

        /** Keeps the value unless something came between; returns the entry if it did. */
        @Nullable Entry keep(Payload value, PutOptions how) {
            if (!flight.result().complete(value)) {
                return null;
            }
            long took = ledger.clock().nanos() - start;
            PutOptions costed = how.cost().isZero() ? how.cost(Duration.ofNanos(took)) : how;
            Entry kept = region.keep(flight, value, region.traits(costed));
            region.meters().countLoad(took);
            if (old != null) {
                old.endRefresh();
                region.meters().countRefresh();
            }
            if (kept != null) {
                announcer.written(kept, cause);
            }
            return kept;
        }

        void giveUp() {
            ledger.flights().land(flight);
            if (flight.result()
                            .completeExceptionally(
                                    failed(flight.id(), "whoever computed the value gave up", null))
                    && old != null) {
                old.endRefresh();
            }
        }
    }

    private <T> @Nullable T fly(Flight flight, Request<T> request) {
        boolean landed = false;
        try {
            long start = ledger.clock().nanos();
            T loaded = run(flight.id(), request.loader());
            long took = ledger.clock().nanos() - start;
            Payload value = request.context().encode(loaded);
            Entry kept = request.region().keep(flight, value, traits(request, took));
            landed = true;
            flight.result().complete(value);
            request.region().meters().countLoad(took);
            if (kept != null) {
                announcer.written(kept, request.cause());
            }
            return loaded;
        } catch (MpregException e) {
            flight.result().completeExceptionally(e);
            throw e;
        } finally {
            ledger.flights().land(flight);
            if (!landed) {
                flight.result()
                        .completeExceptionally(
                                failed(flight.id(), "its thread ended abruptly", null));
            }
        }
    }

    private static Traits traits(Request<?> request, long took) {
        PutOptions options = request.options();
        return request.region()
                .traits(options.cost().isZero() ? options.cost(Duration.ofNanos(took)) : options);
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

    private Payload join(Flight flight, Thread self) {
        if (!ledger.flights().await(flight, self)) {
            throw MpregException.of(
                    ErrorCode.EXECUTION_FAILED,
                    "the load of '"
                            + flight.id()
                            + "' would wait for itself: a loader asks, directly or through others,"
                            + " for a key that is loaded because of it",
                    details(flight.id()));
        }
        try {
            return flight.result().get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw again(flight.id(), e.getCause());
        } catch (TimeoutException e) {
            throw MpregException.of(
                    ErrorCode.TIMED_OUT,
                    "another caller's load of '"
                            + flight.id()
                            + "' did not end within "
                            + patience
                            + " (mpreg.cache.load-timeout)",
                    details(flight.id()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw MpregException.of(
                    ErrorCode.CANCELLED,
                    "interrupted while another caller loaded '" + flight.id() + "'",
                    details(flight.id()),
                    e);
        } finally {
            ledger.flights().awaited(self);
        }
    }

    /** The same failure, with the stack of whom it is told. */
    private static MpregException again(KeyRef id, @Nullable Throwable failure) {
        if (failure instanceof MpregException known) {
            Throwable cause = known.getCause() == null ? known : known.getCause();
            return MpregException.of(known.code(), known.getMessage(), known.details(), cause);
        }
        return failed(id, String.valueOf(failure), failure);
    }

    private static MpregException failed(KeyRef id, String why, @Nullable Throwable cause) {
        return MpregException.of(
                ErrorCode.EXECUTION_FAILED,
                "the loader of '" + id + "' failed: " + why,
                details(id),
                cause);
    }

    private static Map<String, String> details(KeyRef id) {
        return Map.of("region", id.region(), "key", id.key());
    }
}
