package io.mpreg.engine.queue.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.StreamStore;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The open offsets of a cursor, and its stored form. */
class GroupCursorTest {

    private static GroupCursor cursor(String group) {
        return new GroupCursor(GroupCursor.Standing.CLAIMED, Optional.of(group), 3, 0);
    }

    @Test
    void theOpenOffsetsAreThoseThatWereNeverClosed() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            GroupCursor cursor = cursor("g");
            BitSet closed = new BitSet();
            for (int i = 0; i < 60; i++) {
                int from = random.nextInt(80);
                int to = from + 1 + random.nextInt(1 + i % 5);
                cursor.close(from, to);
                closed.set(from, to);
                cursor = i % 7 == 0 ? GroupCursor.read(cursor.toBytes(3)).cursor() : cursor;
                int at = random.nextInt(90);
                assertThat(cursor.lowest(at))
                        .as("seed %d", seed)
                        .isEqualTo(closed.nextClearBit(at));
                assertThat(cursor.unsettled(at, 90))
                        .as("seed %d", seed)
                        .isEqualTo(90 - at - closed.get(at, 90).cardinality());
            }
        }
    }

    @Test
    void theFormatIsFixed() {
        GroupCursor cursor = cursor("g");
        cursor.close(0, 300);
        cursor.close(302, 303);
        cursor.failures.put(301L, new Failures(2, 1_000));
        cursor.missed = 5;
        cursor.untold = 4;
        assertThat(HexFormat.of().formatHex(cursor.toBytes(9)))
                .isEqualTo("01009380800001010101670309050401ac020201ad0202e807");
    }

    @Test
    void theOpenOffsetsFitIntoTheStoreHoweverAGroupSettles() {
        GroupFeed feed = new GroupFeed(cursor("€".repeat(1_000)), Long.MAX_VALUE, true);
        long settled = 0;
        while (feed.canLoad()) {
            while (feed.canLoad()) {
                for (int left = feed.beginLoad(); left > 0; left--) {
                    feed.admit(feed.nextToLoad());
                }
                feed.endLoad(false);
            }
            for (long end = feed.nextToLoad(); settled + 1 < end; settled += 2) {
                feed.close(settled + 1, 0);
            }
        }
        byte[] state = feed.cursor().toBytes(3);
        assertThat(state.length).isLessThanOrEqualTo(StreamStore.MAX_CURSOR_BYTES);
        assertThat(GroupCursor.read(state).cursor().unsettled(0, settled)).isEqualTo(settled / 2);
    }
}
