package io.mpreg.jcache.turn;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheEntry;
import io.mpreg.api.cache.ChangeResult;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.jcache.codec.Digests;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A place in the line for a key. The line is an entry of the region with the tickets of all who
 * wait, so it has the region's permissions and rule without a majority. It lives for the lease of
 * its first ticket: if that holder dies, the line ends and the others form a new one.
 *
 * <p><b>Threads.</b> For one thread.
 */
public final class Claim {
    private static final System.Logger LOG = System.getLogger("io.mpreg.jcache");
    private static final String PREFIX = "%turn:";
    private static final int MAX_PLAIN = 500;
    private static final Pattern TICKET = Pattern.compile("[0-9a-f-]{36}/[1-9]\\d{0,5}");
    private static final long FIRST_PAUSE_NANOS = 20_000;
    private static final long LONGEST_PAUSE_NANOS = 5_000_000;

    private final CacheClient region;
    private final String line;
    private final String ticket;

    Claim(CacheClient region, String name, Duration lease) {
        this.region = region;
        this.line = lineOf(name);
        this.ticket = UUID.randomUUID() + "/" + Math.min(lease.toSeconds(), 86_400);
    }

    /** Returns whether a region's key is that of a line, and not of an entry of the cache. */
    public static boolean isClaim(String name) {
        return name.startsWith(PREFIX);
    }

    static boolean hasLine(CacheClient region, String name) {
        return region.contains(lineOf(name));
    }

    private static String lineOf(String name) {
        return PREFIX + (name.length() <= MAX_PLAIN ? name : "%=" + Digests.of(name));
    }

    /**
     * Begins the lines of keys that have none, and returns the number of claims in front of the
     * first that has to wait. Those behind it are given up, or two batches could wait for each
     * other.
     */
    static int takeFree(CacheClient region, List<Claim> claims) {
        Map<String, EntryChange> changes = new LinkedHashMap<>();
        claims.stream()
                .takeWhile(one -> !region.contains(one.line))
                .forEach(
                        one ->
                                changes.put(
                                        one.line,
                                        written(List.of(), List.of(one.ticket)).ifAbsent()));
        Map<String, ChangeResult> results =
                region.applyAll(
                        changes,
                        (line, failure) -> {
                            // Other failures come up again when that key is claimed alone.
                            if (failure instanceof MpregUnavailableException) {
                                throw failure;
                            }
                        });
        int taken =
                (int)
                        changes.keySet().stream()
                                .map(results::get)
                                .takeWhile(result -> result != null && result.applied())
                                .count();
        releaseAll(region, claims.subList(taken, changes.size()));
        return taken;
    }

    /** Leaves lines. Those in which nobody else waits end together. */
    static void releaseAll(CacheClient region, List<Claim> claims) {
        Map<String, EntryChange> changes = new LinkedHashMap<>();
        claims.forEach(
                one ->
                        changes.put(
                                one.line, EntryChange.remove().ifEqual(text(List.of(one.ticket)))));
        leave(
                () -> {
                    Map<String, ChangeResult> results =
                            region.applyAll(changes, (line, failure) -> leftToLease(failure));
                    for (Claim one : claims) {
                        ChangeResult result = results.get(one.line);
                        if (result != null
                                && !result.applied()
                                && tickets(result.found()).contains(one.ticket)) {
                            one.release();
                        }
                    }
                });
    }

    /** Joins the line, and returns when this ticket is the first. */
    void await() {
        for (long pause = FIRST_PAUSE_NANOS;
                ;
                pause = Math.min(pause + pause / 4, LONGEST_PAUSE_NANOS)) {
            List<String> tickets = tickets(copy());
            if (!tickets.contains(ticket)) {
                tickets = change(true);
            }
            if (tickets.get(0).equals(ticket)) {
                return;
            }
            LockSupport.parkNanos(pause);
            if (Thread.currentThread().isInterrupted()) {
                throw Turns.interrupted();
            }
        }
    }

    /** Leaves the line. If the node is away, the ticket ends with its lease. */
    void release() {
        leave(() -> change(false));
    }

    private static void leave(Runnable change) {
        boolean interrupted = Thread.interrupted();
        try {
            change.run();
        } catch (MpregException e) {
            leftToLease(e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void leftToLease(MpregException cause) {
        LOG.log(System.Logger.Level.DEBUG, "a claim is left to its lease", cause);
    }

    /* Each rival changes the line once and then waits, so the retries end. */
    private List<String> change(boolean join) {
        Optional<Value> found = copy();
        while (true) {
            List<String> before = tickets(found);
            List<String> after = new ArrayList<>(before);
            if (!join) {
                after.remove(ticket);
            } else if (!after.contains(ticket)) {
                after.add(ticket);
            }
            EntryChange change = after.isEmpty() ? EntryChange.remove() : written(before, after);
            ChangeResult result =
                    region.apply(
                            line,
                            found.isEmpty()
                                    ? change.ifAbsent()
                                    : change.ifEqual(found.get().payload()));
            if (result.applied()) {
                return after;
            }
            found = result.found();
        }
    }

    private static EntryChange written(List<String> before, List<String> after) {
        String first = after.get(0);
        Duration lease =
                Duration.ofSeconds(Long.parseLong(first.substring(first.indexOf('/') + 1)));
        EntryChange change = EntryChange.put(text(after)).createdLifetime(lease);
        return !before.isEmpty() && before.get(0).equals(first)
                ? change
                : change.updatedLifetime(lease);
    }

    private static Payload text(List<String> tickets) {
        return new Payload(
                "text/plain", String.join(" ", tickets).getBytes(StandardCharsets.UTF_8));
    }

    private Optional<Value> copy() {
        return region.entry(line).map(CacheEntry::value);
    }

    private static List<String> tickets(Optional<Value> line) {
        return line.stream()
                .flatMap(value -> Stream.of(value.payload().text().split(" ")))
                .filter(TICKET.asMatchPredicate())
                .toList();
    }
}
