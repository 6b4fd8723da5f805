package io.mpreg.api.cdi.outbox;

import io.mpreg.api.MpregStorageException;
import io.mpreg.api.cdi.outbox.OutboxRelay.Receiver;
import io.mpreg.wire.text.LogText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The writers whose rows a relay may take over: its application on other servers, and the other
 * applications of its server. A writer whose oldest row stays gets a {@link WriterRelay}, which
 * takes the claim if that is free or silent.
 *
 * <p><b>Bounds.</b> It watches the 32 writers with the oldest rows. Further ones follow when the
 * rows of some have gone.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class OtherWriters {
    private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());
    private static final int MAX_WRITERS = 32;

    /**
     * The time for which a writer is watched closely after its rows have begun to wait or have
     * moved through this relay, and is remembered without rows.
     */
    private static final long ATTENTION_MS = 15_000;

    private final RelayParts parts;
    private final WriterRows own;
    private final boolean allWait;
    private final Map<Writer, Watch> watches = new LinkedHashMap<>();
    private long pauseMs = Long.MAX_VALUE;

    /** The time until which the other relays may not have noticed that the database is back. */
    private long restsUntil = Long.MIN_VALUE;

    private record Writer(String application, String name) {}

    private record Found(Writer writer, long first, long last) {}

    private final class Watch {
        final String description;
        final RowAges ages;
        final WriterRelay relay;
        long oldest;
        long oldestSince;
        long lastSeen;
        boolean stalls;
        long nextStep = Long.MIN_VALUE;
        long failedUntil = Long.MIN_VALUE;

        Watch(Writer writer) {
            description =
                    LogText.of(
                            "application '"
                                    + writer.application
                                    + "' with the origin "
                                    + writer.name
                                    + "...");
            boolean same = writer.application.equals(parts.table().owner().application());
            WriterRows rows =
                    new WriterRows(
                            parts.database(),
                            same ? own.application() : () -> List.of(writer.application),
                            writer.name);
            // Another application's rows would leave with the rights of this one.
            ages = new RowAges(parts, allWait || !same);
            relay =
                    new WriterRelay(
                            parts,
                            writer.application,
                            rows,
                            new RowsInMemory(false, new OwnerCommits()),
                            Optional.of(ages));
        }

        void saw(Found rows, long now) {
            stalls = rows.first == oldest;
            oldestSince = stalls ? oldestSince : now;
            oldest = rows.first;
            lastSeen = now;
            ages.saw(rows.last, now);
        }

        boolean isFollowed(long now) {
            return relay.hasMovedSince(now - ATTENTION_MS);
        }
    }

    /**
     * Creates the watch.
     *
     * @param allWait true if the user has set {@code mpreg.client.outbox-takeover}
     */
    OtherWriters(RelayParts parts, WriterRows own, boolean allWait) {
        this.parts = parts;
        this.own = own;
        this.allWait = allWait;
    }

    /** Looks for the writers that have rows, and returns whether this relay's own is among them. */
    boolean review(long now) {
        Map<Writer, Found> all = new HashMap<>();
        for (Found one : search()) {
            all.merge(
                    one.writer,
                    one,
                    (a, b) ->
                            new Found(
                                    a.writer,
                                    Math.min(a.first, b.first),
                                    Math.max(a.last, b.last)));
        }
        Found mine = all.remove(new Writer(parts.table().owner().application(), own.writer()));
        watches.values().forEach(watch -> watch.stalls = false);
        watches.values()
                .removeIf(watch -> now - watch.lastSeen > ATTENTION_MS && watch.oldest == 0);
        watches.forEach(
                (writer, watch) -> watch.oldest = all.containsKey(writer) ? watch.oldest : 0);
        all.forEach((writer, rows) -> watches.computeIfAbsent(writer, Watch::new).saw(rows, now));
        return mine != null || all.size() >= MAX_WRITERS / 2;
    }

    private List<Found> search() {
        Database database = parts.database();
        List<String> names = own.application().get();
        String application = parts.table().owner().application();
        return database.single(
                connection -> {
                    String writer = database.part("ORIGIN", 1, RowOrigin.WRITER_LENGTH);
                    Sql query =
                            new Sql(
                                    database.dialect(),
                                    "SELECT MIN(SEQ), MAX(SEQ), APPLICATION, "
                                            + writer
                                            + " FROM MPREG_OUTBOX");
                    return own.related(query)
                            .add(" GROUP BY APPLICATION, " + writer + " ORDER BY 1")
                            .list(
                                    connection,
                                    MAX_WRITERS,
                                    row -> {
                                        long first = row.getLong(1);
                                        long last = row.getLong(2);
                                        String name = row.getString(3);
                                        return new Found(
                                                new Writer(
                                                        names.contains(name) ? application : name,
                                                        RowOrigin.writer(row.getString(4))),
                                                first,
                                                last);
                                    });
                });
    }

    /** Begins or continues to measure the silence of the writers that have rows. */
    void lookAtClaims() {
        watches.values().stream()
                .filter(watch -> watch.oldest != 0)
                .forEach(watch -> watch.relay.lookAtClaim());
    }

    /** Relays a batch of each writer that has lost its rows; returns whether there may be more. */
    boolean relay(Receiver node, long now) {
        boolean more = false;
        pauseMs = Long.MAX_VALUE;
        for (Watch watch : watches.values()) {
            boolean followed = watch.isFollowed(now);
            if (!(watch.stalls || followed) || now < Math.max(restsUntil, watch.failedUntil)) {
                continue;
            }
            if (now >= watch.nextStep) {
                boolean close = followed || now - watch.oldestSince < ATTENTION_MS;
                boolean goesOn = relay(watch, node, now);
                if (!followed && watch.isFollowed(now)) {
                    LOG.log(
                            System.Logger.Level.INFO,
                            "the outbox relay has taken over rows of {0}, whose server is silent or cannot deliver them",
                            watch.description);
                }
                long pause = close ? ClaimTurns.LOOK_MS : RelayLoop.POLL_MS;
                watch.nextStep = goesOn ? now : now + Math.min(pause, watch.relay.pauseMs());
                more |= goesOn;
            }
            pauseMs = Math.min(pauseMs, watch.nextStep - now);
        }
        return more;
    }

    /* A lock on one writer's rows must not stop the others. */
    private static boolean relay(Watch watch, Receiver node, long now) {
        try {
            return watch.relay.relay(node);
        } catch (MpregStorageException e) {
            watch.failedUntil = now + RelayLoop.MAX_RETRY_MS;
            watch.relay.databaseFailed();
            LOG.log(System.Logger.Level.DEBUG, "the rows of another server stay for now", e);
            return false;
        }
    }

    /** Returns the most milliseconds to wait after {@link #relay} has found nothing. */
    long pauseMs() {
        return pauseMs;
    }

    /** Notes that the database was away, which proves no other server dead. */
    void databaseFailed() {
        restsUntil = parts.millis().getAsLong() + RelayLoop.MAX_RETRY_MS;
        watches.values().forEach(watch -> watch.relay.databaseFailed());
    }
}
