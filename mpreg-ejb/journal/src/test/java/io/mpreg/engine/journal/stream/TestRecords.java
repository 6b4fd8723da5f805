package io.mpreg.engine.journal.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.journal.SimDisk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/** Records whose content follows from their offset, and reads that verify it. */
final class TestRecords {

    static final String KEY = "s";

    /** A retention for which the files have their smallest size. */
    static final long SMALL_FILES = 1;

    private TestRecords() {}

    static StreamLog open(SimDisk disk) {
        StreamLog log = StreamLogs.open(disk).open(KEY);
        log.limits(0, SMALL_FILES);
        return log;
    }

    static String path(long base, String suffix) {
        return KEY + "/" + StreamFileFormat.name(base, suffix);
    }

    /** Returns the first offsets of the files of records. */
    static List<Long> bases(SimDisk disk) {
        return disk.files().stream()
                .filter(name -> name.startsWith(KEY + "/"))
                .map(name -> StreamFileFormat.base(name.substring(2), StreamFileFormat.RECORDS))
                .filter(base -> base >= 0)
                .toList();
    }

    static byte[] bytes(long seed, int size) {
        byte[] bytes = new byte[size];
        new SplittableRandom(seed).nextBytes(bytes);
        return bytes;
    }

    /** Appends records that take 1,000 bytes each, 10 ms apart. */
    static void append(StreamLog log, int records) {
        for (int i = 0; i < records; i++) {
            long offset = log.next();
            log.append(offset, offset * 10, bytes(offset, 8), bytes(~offset, 960));
        }
    }

    /** Returns the offsets that can be read, and checks that all others are reported as lost. */
    static List<Long> readable(StreamLog log) {
        List<Long> read = new ArrayList<>();
        List<Long> all = new ArrayList<>();
        StreamLog.Sink sink =
                new StreamLog.Sink() {
                    @Override
                    public void record(long offset, long time, ByteBuffer header, ByteBuffer body) {
                        assertThat(time).isEqualTo(offset * 10);
                        assertThat(header).isEqualTo(ByteBuffer.wrap(bytes(offset, 8)));
                        assertThat(body).isEqualTo(ByteBuffer.wrap(bytes(~offset, 960)));
                        read.add(offset);
                        all.add(offset);
                    }

                    @Override
                    public void skipped(long from, long to) {
                        all.addAll(range(from, to));
                    }
                };
        for (long at = 0; at < log.next(); ) {
            at = log.read(at, 37, Long.MAX_VALUE, sink);
        }
        assertThat(all).isEqualTo(range(log.first(), log.next()));
        return read;
    }

    static List<Long> range(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }
}
