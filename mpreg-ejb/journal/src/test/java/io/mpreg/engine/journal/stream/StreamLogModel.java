package io.mpreg.engine.journal.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.journal.SimDisk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/** Random operations on a log, beside a sorted map that says what the log must hold. */
final class StreamLogModel {

    private final Random random;
    private final NavigableMap<Long, Entry> records = new TreeMap<>();
    private StreamLog log;
    private long first;
    private long next;
    private long clock;
    private long time = Long.MIN_VALUE;

    /** The bounds that the log has promised to keep. */
    private long forcedFirst;

    private long forced;

    StreamLogModel(long seed) {
        this.random = new Random(seed);
    }

    StreamLog log() {
        return log;
    }

    /** Opens the log, and checks that it has lost nothing forced and invented nothing. */
    void start(SimDisk disk) {
        log = TestRecords.open(disk);
        assertThat(log.first()).isBetween(forcedFirst, first);
        assertThat(log.next()).isBetween(forced, next);
        assertThat(log.forced()).isEqualTo(log.next());
        first = log.first();
        next = log.next();
        records.tailMap(next).clear();
        // A log may remember the time of records that it has trimmed and then lost.
        clock = Math.max(clock, time);
        time = Long.MIN_VALUE;
        promise();
        verifyAll();
        append(clock, 10);
    }

    void step() {
        int choice = random.nextInt(100);
        if (choice < 40) {
            for (int i = random.nextInt(12); i >= 0; i--) {
                clock += random.nextInt(40) - 10;
                append(clock, random.nextInt(random.nextInt(40) == 0 ? 300_000 : 4_000));
            }
        } else if (choice < 55) {
            log.flush();
        } else if (choice < 68) {
            log.force();
            promise();
        } else if (choice < 73) {
            trim(first + random.nextInt((int) (next - first) / 2 + 1));
        } else if (choice < 75) {
            trim(next + random.nextInt(3));
        } else if (choice < 77) {
            truncate(first + random.nextInt((int) (next - first) + 1));
        } else if (choice < 85) {
            verifySeek(clock + 20 - random.nextInt(1_000));
        } else {
            verifyRead(random.nextInt((int) next + 1), 1 + random.nextInt(50));
        }
        assertThat(log.first()).isEqualTo(first);
        assertThat(log.next()).isEqualTo(next);
    }

    void verifyAll() {
        verifyRead(0, Integer.MAX_VALUE);
        assertThat(log.damaged()).isEmpty();
    }

    private void append(long at, int size) {
        time = Math.max(time, at);
        byte[] bytes = TestRecords.bytes(random.nextLong(), size);
        ByteBuffer header = ByteBuffer.wrap(bytes, 0, size / 9);
        ByteBuffer body = ByteBuffer.wrap(bytes, size / 9, size - size / 9);
        records.put(next, new Entry(next, time, header, body));
        log.append(next++, at, header, body);
    }

    private void trim(long offset) {
        first = offset;
        next = Math.max(next, offset);
        log.trim(offset);
    }

    private void truncate(long offset) {
        forced = Math.min(forced, offset);
        log.truncate(offset);
        next = offset;
        records.tailMap(next).clear();
        promise();
        clock = Math.max(clock, time);
        append(clock, 10);
    }

    private void promise() {
        forced = log.forced();
        forcedFirst = log.forcedFirst();
    }

    private void verifySeek(long at) {
        long expected =
                records.tailMap(first).values().stream()
                        .filter(entry -> entry.time >= at)
                        .mapToLong(Entry::offset)
                        .findFirst()
                        .orElse(next);
        assertThat(log.offsetAt(at)).isEqualTo(expected);
    }

    private void verifyRead(long from, int limit) {
        long start = Math.max(from, first);
        List<Long> read = new ArrayList<>();
        long end =
                log.read(
                        from,
                        limit,
                        Long.MAX_VALUE,
                        (offset, at, header, body) -> {
                            assertThat(new Entry(offset, at, header, body))
                                    .isEqualTo(records.get(offset));
                            read.add(offset);
                        });
        assertThat(end).isEqualTo(Math.min(next, start + limit));
        assertThat(read).isEqualTo(TestRecords.range(start, end));
    }

    private record Entry(long offset, long time, ByteBuffer header, ByteBuffer body) {}
}
