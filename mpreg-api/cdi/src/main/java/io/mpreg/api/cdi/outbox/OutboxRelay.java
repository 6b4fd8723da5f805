package io.mpreg.api.cdi.outbox;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.outbox.v050.ParkingRule;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Millis;
import io.mpreg.wire.transaction.RelayClient;
import io.mpreg.wire.transaction.RowDelivery;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The transfer of committed rows to the node. Each writer's rows have a {@link WriterRelay}: those
 * of this application on this server, and those that it takes over from {@link OtherWriters}.
 *
 * <p><b>Threads.</b> One thread relays. Another may call {@link #watch}.
 */
final class OutboxRelay {
    private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());

    private final RelayParts parts;
    private final WriterRelay own;
    private final OtherWriters others;
    private final AtomicBoolean othersInUse = new AtomicBoolean();
    private volatile boolean relaysOwnRows;
    private volatile long nextReview = Long.MIN_VALUE;
    private long nextNames = Long.MIN_VALUE;
    private boolean othersHaveMore;

    /**
     * Creates the relay.
     *
     * @param routes the client that explains topics
     * @param millis a monotonic clock
     * @param takeoverIsSet true if all rows of other servers wait for the time of the takeover
     */
    OutboxRelay(
            Database database,
            OutboxTable table,
            RowsInMemory memory,
            Supplier<MpregClient> routes,
            LongSupplier millis,
            Edition edition,
            boolean takeoverIsSet) {
        RowOwner owner = table.owner();
        this.parts =
                new RelayParts(
                        database,
                        table,
                        new SharedReceivers(routes, millis),
                        new ParkingRule(
                                owner.application(),
                                owner.origin(),
                                table.clock(),
                                millis,
                                table.takeover()),
                        millis,
                        edition);
        WriterRows rows = new WriterRows(database, table.names()::all, owner.writer());
        this.own = new WriterRelay(parts, owner.application(), rows, memory, Optional.empty());
        this.others = new OtherWriters(parts, rows, takeoverIsSet);
    }

    /** The node, as the relay sees it. It acts with the permissions of the rows' sender. */
    interface Receiver {
        /** See {@link RelayClient#relay}. */
        Map<Ulid, MpregException> relay(Identity caller, RowDelivery delivery);

        /** Delivers operations by the {@link ParkingRule}, and returns the refusals by id. */
        Map<Ulid, MpregException> deliver(Identity caller, List<DeferredOperation> operations);

        /** Returns the receiver for some rows, which first makes the declarations in them. */
        default Receiver forRows(List<OutboxRow> rows) {
            return this;
        }
    }

    /** Returns the most milliseconds to wait after the last step has found nothing. */
    long pauseMs() {
        long untilReview = nextReview - parts.millis().getAsLong();
        return Math.max(0, Math.min(untilReview, Math.min(own.pauseMs(), others.pauseMs())));
    }

    /** Keeps the rows of this server from the other relays, without delivering any. */
    void keep() {
        own.keep();
    }

    /** Relays one batch of each writer, and returns whether there may be more. */
    boolean relay(Receiver node) {
        long now = parts.millis().getAsLong();
        Database database = parts.database();
        try {
            if (now >= nextNames && parts.edition().has(EditionOption.VERSIONLESS_NAME)) {
                database.single(parts.table().names()::refresh);
                nextNames = now + Millis.of(parts.table().takeover()) / 4;
            }
            if (parts.parking().isRenewalDue()) {
                database.local(parts.parking()::renewAll);
            }
            if (now >= nextReview) {
                withOthers(() -> review(now));
                nextReview = now + RelayLoop.POLL_MS;
            }
            boolean more = relayOwnRows(node);
            othersHaveMore = false;
            withOthers(() -> othersHaveMore = others.relay(node, parts.millis().getAsLong()));
            return more || othersHaveMore;
        } catch (MpregStorageException e) {
            own.databaseFailed();
            withOthers(others::databaseFailed);
            parts.parking().postponeTakeovers();
            throw e;
        }
    }

    private boolean relayOwnRows(Receiver node) {
        relaysOwnRows = true;
        try {
            return own.relay(node);
        } finally {
            relaysOwnRows = false;
        }
    }

    private void review(long now) {
        if (others.review(now)) {
            own.poll();
        }
    }

    /**
     * Watches the other writers while the relay is held up by its own rows. The loss of a server
     * delays deliveries for about as long as its claim must be silent, and the two waits would add
     * up. It takes no claim, because this server's node may be the one that is cut off.
     */
    void watch() {
        long now = parts.millis().getAsLong();
        if (relaysOwnRows && now >= nextReview) {
            nextReview = now + RelayLoop.POLL_MS;
            withOthers(
                    () -> {
                        try {
                            review(now);
                            others.lookAtClaims();
                        } catch (MpregStorageException e) {
                            others.databaseFailed();
                            LOG.log(System.Logger.Level.DEBUG, "the other servers go unwatched", e);
                        }
                    });
        }
    }

    /** Works with the other writers, unless the other thread does. The next round makes up. */
    private void withOthers(Runnable work) {
        if (othersInUse.compareAndSet(false, true)) {
            try {
                work.run();
            } finally {
                othersInUse.set(false);
            }
        }
    }
}
