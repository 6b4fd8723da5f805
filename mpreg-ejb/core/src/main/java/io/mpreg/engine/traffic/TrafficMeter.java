package io.mpreg.engine.traffic;

import static io.mpreg.engine.traffic.TrafficCount.BYTES_IN;
import static io.mpreg.engine.traffic.TrafficCount.BYTES_OUT;
import static io.mpreg.engine.traffic.TrafficCount.CACHE_REQUESTS;
import static io.mpreg.engine.traffic.TrafficCount.CALLS;
import static io.mpreg.engine.traffic.TrafficCount.CONNECTS;
import static io.mpreg.engine.traffic.TrafficCount.MESSAGES_IN;
import static io.mpreg.engine.traffic.TrafficCount.MESSAGES_OUT;
import static io.mpreg.engine.traffic.TrafficCount.PUBLICATIONS;
import static io.mpreg.engine.traffic.TrafficCount.REFUSALS;
import static io.mpreg.engine.traffic.TrafficCount.SENDS;
import static java.lang.invoke.MethodHandles.lookup;

import io.mpreg.api.Payload;
import io.mpreg.engine.memory.FieldHandles;
import java.lang.invoke.VarHandle;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The counters of one client. A session counts its own requests, frames and refusals; for an
 * application that calls the node directly, the systems' counts stand in for those.
 *
 * <p><b>Threads.</b> Thread-safe, except for {@link #published}.
 */
public final class TrafficMeter {
    /** The meter of the node's own work, which counts nothing. */
    public static final TrafficMeter NONE =
            new TrafficMeter(null, new TrafficSource("", "", "", "", ""));

    /** The cache requests and payloads after a collection from which on they are sampled. */
    static final int SAMPLED_FROM = 20_000;

    private static final int SAMPLE = 256;

    /** The counts of publications: an object apart, because delivering threads read the meter. */
    private static final class Publications {
        static final VarHandle COUNT = FieldHandles.of(lookup(), "count", long.class);
        static final VarHandle BYTES = FieldHandles.of(lookup(), "bytes", long.class);

        long count;
        long bytes;
    }

    private record Described(TrafficSource source, Map<String, String> details) {}

    private final @Nullable ClientTraffic owner;
    private final boolean direct;
    private final boolean weighsPayloads;
    private final AtomicReferenceArray<@Nullable LongAdder> counts =
            new AtomicReferenceArray<>(TrafficCount.ALL);
    private volatile TrafficSource source;
    private volatile @Nullable Described described;

    /**
     * The exact counts since the last collection. A lost update only shifts the start of sampling.
     */
    private int exact;

    /** Whether it is listed without traffic. */
    volatile boolean present;

    /** The totals at the last collection; guarded by the owner. */
    private long @Nullable [] collected;

    /** Created by the first publisher, so that it lies far from the meter. */
    private volatile @Nullable Publications publications;

    TrafficMeter(@Nullable ClientTraffic owner, TrafficSource source) {
        this.owner = owner;
        this.source = source;
        this.direct = source.transport().equals(TrafficSource.SERVER);
        this.weighsPayloads = direct || source.transport().equals(TrafficSource.REST);
    }

    public TrafficSource source() {
        return source;
    }

    /** Returns the details of the events that the client causes. */
    @SuppressWarnings("ReferenceEquality") // a changed source is a new object
    public Map<String, String> details() {
        Described known = described;
        TrafficSource now = source;
        if (known == null || known.source != now) {
            known = new Described(now, now.details());
            described = known;
        }
        return known.details;
    }

    /** Returns whether it counts at all. */
    public boolean counts() {
        return owner != null;
    }

    /** Returns whether the client calls the node directly, so that systems count its deliveries. */
    public boolean isDirect() {
        return direct;
    }

    /** Lists the meter of a session until {@link #close}. */
    public void open(String session) {
        if (owner != null) {
            TrafficSource was = source;
            source =
                    new TrafficSource(
                            was.transport(), was.application(), was.user(), was.address(), session);
            add(CONNECTS, 1);
            owner.opened(this);
        }
    }

    /** Takes the name that a remote client gives itself. */
    public void rename(String name) {
        TrafficSource was = source;
        if (owner != null && !was.transport().equals(TrafficSource.BRIDGE)) {
            source =
                    new TrafficSource(
                            was.transport(), name, was.user(), was.address(), was.session());
        }
    }

    /** Moves the counts of an ended session to its user and host. */
    public void close() {
        if (owner != null) {
            owner.closed(this);
        }
    }

    /** Counts a publication without an atomic instruction. Needs the node's sequencer lock. */
    public void published(int bytes) {
        Publications own = publications;
        if (own == null) {
            own = new Publications();
            publications = own;
        }
        Publications.COUNT.setOpaque(own, own.count + 1);
        Publications.BYTES.setOpaque(own, own.bytes + bytes);
    }

    /** Counts a publication that has failed, and returns the failure. */
    public <E extends Exception> E publicationRefused(E failure) {
        if (direct) {
            add(MESSAGES_IN, 1);
        }
        return refused(failure);
    }

    /** Counts a send to queues, whatever its outcome. */
    public void sent() {
        add(SENDS, 1);
    }

    /** Counts a call, whatever its outcome. */
    public void called() {
        add(CALLS, 1);
    }

    /** Counts a cache request, whatever its outcome, and the value that it has read. */
    public void cacheRequest(@Nullable Payload read) {
        int share = share();
        if (share > 0) {
            cacheRequests(share, read);
        }
    }

    private void cacheRequests(long requests, @Nullable Payload read) {
        add(CACHE_REQUESTS, requests);
        if (read != null) {
            payloadOut(requests * read.weight());
        }
    }

    /** Counts a payload from the client, unless its frames are counted. */
    public void payloadIn(long bytes) {
        int share = weighsPayloads ? share() : 0;
        if (share > 0) {
            add(BYTES_IN, share * bytes);
        }
    }

    /** Counts a payload for the client, unless its frames or responses are counted. */
    public void payloadOut(long bytes) {
        if (direct) {
            add(BYTES_OUT, bytes);
        }
    }

    /* An atomic addition costs as much as a read of the cache, so a busy client is sampled. */
    private int share() {
        if (exact < SAMPLED_FROM) {
            exact++;
            return 1;
        }
        return (ThreadLocalRandom.current().nextInt() & (SAMPLE - 1)) == 0 ? SAMPLE : 0;
    }

    /**
     * Counts the failure of a send, call or cache request. Sessions and REST count theirs in {@link
     * #answered}.
     */
    public void refused() {
        if (direct) {
            add(REFUSALS, 1);
        }
    }

    /** Counts a failure like {@link #refused()}, and returns it. */
    public <E extends Exception> E refused(E failure) {
        refused();
        return failure;
    }

    /** Counts the failure of a request that is under way, if it comes to one. */
    public <T> CompletableFuture<T> watch(CompletableFuture<T> outcome) {
        if (direct) {
            outcome.whenComplete(
                    (value, failure) -> {
                        if (failure != null) {
                            refused();
                        }
                    });
        }
        return outcome;
    }

    /** Counts requests of a session or of REST. */
    public void answered(int requests, boolean failed) {
        add(MESSAGES_IN, requests);
        if (failed) {
            add(REFUSALS, requests);
        }
    }

    /** Counts an incoming frame. */
    public void received(long bytes) {
        add(BYTES_IN, bytes);
    }

    /** Counts a frame, a batch or a response that goes to the client. */
    public void delivered(int messages, long bytes) {
        add(MESSAGES_OUT, messages);
        add(BYTES_OUT, bytes);
    }

    private void add(TrafficCount count, long amount) {
        if (owner == null) {
            return;
        }
        LongAdder adder = counts.get(count.index());
        if (adder == null) {
            LongAdder fresh = new LongAdder();
            LongAdder other = counts.compareAndExchange(count.index(), null, fresh);
            adder = other == null ? fresh : other;
        }
        adder.add(amount);
    }

    /** Returns the counts since the last call; null if there are none. Needs the owner's lock. */
    long @Nullable [] collect() {
        long[] totals = totals();
        long[] fresh = totals.clone();
        boolean any = false;
        for (int i = 0; i < fresh.length; i++) {
            fresh[i] -= collected == null ? 0 : collected[i];
            any |= fresh[i] != 0;
        }
        collected = totals;
        exact = 0;
        return any ? fresh : null;
    }

    private long[] totals() {
        long[] totals = new long[TrafficCount.ALL];
        for (int i = 0; i < totals.length; i++) {
            LongAdder adder = counts.get(i);
            totals[i] = adder == null ? 0 : adder.sum();
        }
        Publications own = publications;
        if (own != null) {
            totals[PUBLICATIONS.index()] = (long) Publications.COUNT.getOpaque(own);
            totals[BYTES_IN.index()] +=
                    weighsPayloads ? (long) Publications.BYTES.getOpaque(own) : 0;
        }
        if (direct) {
            totals[MESSAGES_IN.index()] +=
                    totals[PUBLICATIONS.index()]
                            + totals[SENDS.index()]
                            + totals[CALLS.index()]
                            + totals[CACHE_REQUESTS.index()];
        }
        return totals;
    }
}
