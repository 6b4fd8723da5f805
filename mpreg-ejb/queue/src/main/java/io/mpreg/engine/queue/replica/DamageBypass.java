package io.mpreg.engine.queue.replica;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.consensus.spi.MachineFiles.Block;
import io.mpreg.engine.journal.stream.ExportedRecords;
import io.mpreg.engine.journal.stream.StreamLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The reads of a replica's stream log, which take its damaged records from the other replicas. An
 * offset is skipped only when each of them has answered that it lacks the record too.
 *
 * <p><b>Threads.</b> Thread-safe. A read of damaged records waits for the other nodes.
 */
final class DamageBypass {
    private final StreamLog log;
    private final Replicas others;

    /** The block that has served last. It is the only one on the heap. */
    private volatile @Nullable ExportedRecords recent;

    /** The other replicas of the stream. */
    interface Replicas {
        List<String> nodes();

        /** Waits for a node's records from an offset on, or throws why they have not come. */
        Block fetch(String node, long from);
    }

    DamageBypass(StreamLog log, Replicas others) {
        this.log = log;
        this.others = others;
    }

    /**
     * Reads like {@link StreamLog#read}, but ends before damage unless it begins there.
     *
     * @throws MpregException {@link ErrorCode#STORAGE} if the first record is damaged, and only a
     *     replica that does not answer may have it
     */
    long read(long from, int maxRecords, long maxBytes, StreamLog.Sink sink) {
        UpToDamage own = new UpToDamage(sink);
        long next = log.read(from, maxRecords, maxBytes, own);
        if (own.lostFrom < 0) {
            return next;
        }
        if (own.tookOne) {
            return own.lostFrom;
        }
        ExportedRecords found = recent;
        if (found == null || !found.has(own.lostFrom)) {
            Search search = new Search(own.lostFrom, own.lostTo);
            found = search.run();
            if (found == null) {
                return search.lostTo;
            }
            recent = found;
        }
        long end = own.lostFrom + Math.min(maxRecords, own.lostTo - own.lostFrom);
        return found.read(own.lostFrom, end, maxBytes, sink);
    }

    /** Searches like {@link StreamLog#offsetAt}, which steps over damage and may end too late. */
    long offsetAt(long time) {
        long high = log.offsetAt(time);
        long low = log.damaged().isEmpty() ? high : log.first();
        while (low < high) {
            long middle = (low + high) >>> 1;
            List<Long> times = new ArrayList<>(1);
            long next = middle;
            while (times.isEmpty() && next < high) {
                next = read(next, 1, 1, (offset, sent, header, body) -> times.add(sent));
            }
            if (!times.isEmpty() && times.get(0) < time) {
                low = next;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Passes on the records before the first damage, and notes its offsets. */
    private static final class UpToDamage implements StreamLog.Sink {
        boolean tookOne;
        long lostFrom = -1;
        long lostTo = -1;
        private final StreamLog.Sink sink;

        UpToDamage(StreamLog.Sink sink) {
            this.sink = sink;
        }

        @Override
        public void record(long offset, long time, ByteBuffer header, ByteBuffer body) {
            if (lostFrom < 0) {
                tookOne = true;
                sink.record(offset, time, header, body);
            }
        }

        @Override
        public void skipped(long from, long to) {
            if (lostFrom < 0) {
                lostFrom = from;
                lostTo = to;
            } else if (from == lostTo) {
                lostTo = to;
            }
        }
    }

    /** One round of questions for the record of an offset. */
    private final class Search {
        /** The offset below which no replica that has answered has a record. */
        long lostTo;

        private final long offset;

        Search(long offset, long lostTo) {
            this.offset = offset;
            this.lostTo = lostTo;
        }

        /** Returns a block with the record; null if every replica has lost it. */
        @Nullable ExportedRecords run() {
            MpregException doubt = null;
            for (String node : others.nodes()) {
                try {
                    Block block = others.fetch(node, offset);
                    long held = block.heldFrom();
                    if (block.records().length > 0) {
                        ExportedRecords records = log.decode(block.records());
                        if (records.has(offset)) {
                            return records;
                        }
                        held = records.first();
                    }
                    if (held <= offset) {
                        doubt = unreadable(node, "it has not written the message yet");
                    }
                    lostTo = Math.min(lostTo, held);
                } catch (MpregException e) {
                    doubt = unreadable(node, String.valueOf(e.getMessage()));
                }
            }
            if (doubt != null) {
                throw doubt;
            }
            return null;
        }

        /*
         * The code is STORAGE. With UNAVAILABLE, the caller would assume that this node no longer
         * leads, and look for another leader.
         */
        private MpregException unreadable(String node, String why) {
            return MpregException.of(
                    ErrorCode.STORAGE,
                    "the message at offset "
                            + offset
                            + " is damaged on the stream's leader, and node '"
                            + node
                            + "' cannot give its copy now: "
                            + why
                            + ". Start or replace that node, or go on at a later offset",
                    Map.of("offset", offset, "node", node));
        }
    }
}
