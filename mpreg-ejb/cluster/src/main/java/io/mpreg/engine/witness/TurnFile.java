package io.mpreg.engine.witness;

import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/**
 * The turn on the registry's disk. It has two copies with checksums, which are written one after
 * the other, so a crash or a damaged sector leaves one. Without a whole copy the node is a new
 * store at turn 0.
 *
 * <p><b>Threads.</b> Thread-safe. Only the synchronized methods wait for the disk.
 */
final class TurnFile {
    private static final Logger LOG = System.getLogger(TurnFile.class.getName());
    private static final BodyCodec<StoredTurn> CODEC = BodyCodec.of(StoredTurn.class);
    private static final int COPIES = 2;

    /** The length and the CRC32C of the record. */
    private static final int HEAD = 2 * Integer.BYTES;

    /** A file never grows, so that it can be written on a full disk. */
    private static final int BYTES = 8192;

    private final ReplicaDisk disk;
    private final SplittableRandom random;
    private final AtomicReference<StoredTurn> wanted;
    private volatile StoredTurn forced;

    TurnFile(ReplicaDisk disk, long seed) {
        this.disk = disk;
        random = new SplittableRandom(seed).split();
        forced = StoredTurn.empty(random.nextLong(1, Long.MAX_VALUE));
        wanted = new AtomicReference<>(forced);
    }

    synchronized void load() {
        for (int copy = 1; copy <= COPIES; copy++) {
            byte[] bytes = disk.turn(copy);
            ByteBuffer in = ByteBuffer.wrap(bytes);
            int length = bytes.length < HEAD ? 0 : in.getInt();
            if (length > 0 && length <= bytes.length - HEAD) {
                byte[] body = Arrays.copyOfRange(bytes, HEAD, HEAD + length);
                if (in.getInt() == checksum(body)) {
                    // It counts as forced only when this process has written both copies.
                    wanted.set(CODEC.read(body));
                    return;
                }
            }
            if (bytes.length > 0) {
                LOG.log(
                        Logger.Level.WARNING,
                        "MPREG-3002: the file registry/turn-{0} is damaged. If its twin is too, this node cannot serve alone until it has met its partner",
                        copy);
            }
        }
    }

    /** Returns the record that the next {@link #force} writes. */
    StoredTurn wanted() {
        return Objects.requireNonNull(wanted.get());
    }

    StoredTurn forced() {
        return forced;
    }

    /**
     * Replaces the wanted record but for its history, unless its store has been erased meanwhile.
     */
    void want(StoredTurn next) {
        wanted.updateAndGet(
                last -> last.store() == next.store() ? next.with(last.history()) : last);
    }

    void note(UnaryOperator<SeatHistory> change) {
        wanted.updateAndGet(last -> last.with(change.apply(last.history())));
    }

    synchronized StoredTurn force() {
        StoredTurn next = wanted();
        byte[] body = CODEC.write(next);
        byte[] bytes =
                ByteBuffer.allocate(BYTES)
                        .putInt(body.length)
                        .putInt(checksum(body))
                        .put(body)
                        .array();
        for (int copy = 1; copy <= COPIES; copy++) {
            disk.turn(copy, bytes);
        }
        forced = next;
        return next;
    }

    synchronized void erase() {
        long store = random.nextLong(1, Long.MAX_VALUE);
        if (wanted.updateAndGet(last -> last.erased(store)).seat() != 0) {
            force();
        }
    }

    private static int checksum(byte[] body) {
        CRC32C crc = new CRC32C();
        crc.update(body);
        return (int) crc.getValue();
    }
}
