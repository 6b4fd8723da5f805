package io.mpreg.web.socket;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HeadroomTest {

    private static final int SMALL = 1000;

    private final Headroom headroom = new Headroom(new Random(7));

    @Test
    void takesSmallFramesUntilTheLimitAndNoneBeyond() {
        int taken = 0;
        while (headroom.admitInline(SMALL)) {
            taken += SMALL;
        }
        assertThat(taken).isEqualTo(Headroom.LIMIT / SMALL * SMALL);
        assertThat(headroom.admitInline(1)).isFalse();
    }

    @Test
    void leavesLargeFramesToTheContainer() {
        assertThat(headroom.admitInline(Headroom.MAX_INLINE_FRAME + 1)).isFalse();
        assertThat(headroom.admitInline(Headroom.MAX_INLINE_FRAME - 1)).isTrue();
    }

    @Test
    void asksOnceWhenHalfIsUsedAndGoesOnWhenAnswered() {
        assertThat(headroom.blockingPingDue()).isNull();
        fill(Headroom.LIMIT / 2);
        ByteBuffer mark = due();
        assertThat(headroom.blockingPingDue()).as("one ping at a time").isNull();
        fill(Headroom.LIMIT / 2);
        assertThat(headroom.admitInline(1)).as("full").isFalse();
        headroom.answered(mark);
        assertThat(headroom.admitInline(SMALL))
                .as("what came before the ping has been read")
                .isTrue();
        assertThat(headroom.admitInline(Headroom.MAX_INLINE_FRAME))
                .as("but not what came after it")
                .isFalse();
    }

    @Test
    void believesNoPongThatWasNotAskedFor() {
        fill(Headroom.LIMIT);
        ByteBuffer mark = due();
        headroom.answered(ByteBuffer.allocate(0));
        headroom.answered(ByteBuffer.allocate(Long.BYTES).putLong(mark.getLong(0) + 1).flip());
        assertThat(headroom.admitInline(1)).isFalse();
        headroom.answered(mark.duplicate());
        assertThat(headroom.admitInline(SMALL)).isTrue();
        fill(Headroom.LIMIT - SMALL);
        headroom.answered(mark);
        assertThat(headroom.admitInline(1)).as("an answer counts once").isFalse();
    }

    @Test
    void doesNotAskWhenEvenThePingMightWait() {
        assertThat(headroom.admitInline(SMALL)).isTrue();
        assertThat(headroom.admitInline(4 * Headroom.LIMIT)).isFalse();
        assertThat(headroom.blockingPingDue()).isNull();
        headroom.answered(headroom.mark());
        assertThat(headroom.admitInline(SMALL)).as("the heartbeat's ping was answered").isTrue();
    }

    @Test
    void doesNotAskForTheSakeOfLargeFrames() {
        assertThat(headroom.admitInline(Headroom.MAX_INLINE_FRAME + 1)).isFalse();
        assertThat(headroom.blockingPingDue()).isNull();
        headroom.admitInline(SMALL);
        assertThat(headroom.blockingPingDue()).isNotNull();
    }

    private ByteBuffer due() {
        return Objects.requireNonNull(headroom.blockingPingDue());
    }

    private void fill(int bytes) {
        for (int left = bytes; left > 0; left -= SMALL) {
            headroom.admitInline(Math.min(left, SMALL));
        }
    }
}
