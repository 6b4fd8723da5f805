package io.mpreg.engine.cache.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregProtocolException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.cluster.protocol.DatedDefinition;
import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.PeerMessageCodec;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.cluster.protocol.Touch;
import io.mpreg.engine.cache.cluster.protocol.WriteContent;
import io.mpreg.engine.cache.cluster.protocol.WriteRecord;
import io.mpreg.engine.cache.cluster.protocol.WriteStamp;
import io.mpreg.engine.cache.region.RegionDefinition;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.EntryAttributes;
import io.mpreg.engine.time.VectorClock;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PeerMessageCodecTest {
    /** Keys may hold any character, even half of a surrogate pair. */
    private static final String KEY = "\u00e4.\ud83d";

    private static final VectorClock CLOCK =
            new VectorClock(Map.of("a#1", 3L, "b#2", Long.MAX_VALUE));
    private static final WriteStamp STAMP =
            new WriteStamp("a#1", 3, CLOCK, 1L << 60, -0.5, true, 7);
    private static final RegionFingerprints SUMS =
            RegionFingerprints.of(
                    LongStream.range(0, 64).map(part -> Long.MIN_VALUE + part).toArray());

    private static WriteRecord live(long deadline) {
        return WriteRecord.live(
                KEY,
                STAMP,
                new WriteContent(
                        new Payload("image/png", new byte[] {0, -1}),
                        new EntryAttributes(
                                Set.of("t", KEY),
                                Set.of(new KeyRef("other", KEY)),
                                Duration.ofNanos(5),
                                EntryAttributes.BY_SIZE,
                                -0.5,
                                true,
                                deadline,
                                7)));
    }

    private static List<PeerMessage> messages() {
        RegionSpec spec =
                new RegionSpec(
                        RegionSpec.Mode.REPLICATED,
                        RegionSpec.Policy.W_TINY_LFU,
                        OptionalLong.of(Long.MAX_VALUE),
                        OptionalLong.empty(),
                        Optional.of(Duration.ofSeconds(Long.MAX_VALUE, 1)),
                        Optional.empty(),
                        RegionSpec.Conflict.MANUAL,
                        Optional.of(Duration.ofNanos(1)),
                        EnumSet.allOf(RegionSpec.Choice.class));
        DatedDefinition definition =
                new DatedDefinition(
                        new RegionDefinition("r", spec, "ann", true), 1L << 60, "a#1", true);
        return List.of(
                new PeerMessage.Invalidate("r", 1, 2, "KEY", KEY, 1L << 60),
                new PeerMessage.Sweep("r", 2, "TAG", KEY, 0),
                new PeerMessage.Write("r", live(100), CLOCK, PeerMessage.Purpose.CHANGE),
                new PeerMessage.Write("r", live(100), CLOCK, PeerMessage.Purpose.REPETITION),
                new PeerMessage.Touches(
                        "r",
                        List.of(
                                new Touch("k", "a", 1, 2, EntryAttributes.PLAIN, null),
                                new Touch(
                                        "k",
                                        "a",
                                        1,
                                        2,
                                        EntryAttributes.PLAIN.expiringAfter(
                                                Duration.ofNanos(100), 0),
                                        live(100).content()))),
                new PeerMessage.State(
                        "r",
                        4,
                        CLOCK,
                        VectorClock.ZERO,
                        RegionFingerprints.ALL,
                        1,
                        2,
                        List.of(live(100), WriteRecord.gone("g", STAMP), live(100).evicted())),
                new PeerMessage.Missed("r", 9),
                new PeerMessage.Digest(
                        Map.of("r.s", 1L),
                        Map.of("r.s", CLOCK, "empty", VectorClock.ZERO),
                        Map.of("r.s", Long.MIN_VALUE + 1),
                        -1),
                new PeerMessage.Ask("r", 4, CLOCK, RegionFingerprints.UNKNOWN),
                new PeerMessage.Check("r", 4, SUMS, true),
                new PeerMessage.Checked(
                        "r", 4, 10, SUMS, List.of(new PeerMessage.Line(KEY, -3)), true),
                new PeerMessage.Definitions(List.of(definition), List.of(), true));
    }

    @Test
    void everyKindOfMessageArrivesUnchanged() {
        assertThat(messages())
                .<Class<?>>extracting(Object::getClass)
                .containsOnly(PeerMessage.class.getPermittedSubclasses());
        for (PeerMessage message : messages()) {
            assertThat(PeerMessageCodec.read(PeerMessageCodec.write(message, -5), -5))
                    .isEqualTo(message);
        }
    }

    @Test
    void aDeadlineTravelsAsRemainingTime() {
        Payload sent =
                PeerMessageCodec.write(
                        new PeerMessage.Write("r", live(100), CLOCK, PeerMessage.Purpose.CHANGE),
                        70);
        assertThat(PeerMessageCodec.read(sent, 1_000))
                .isEqualTo(
                        new PeerMessage.Write("r", live(1_030), CLOCK, PeerMessage.Purpose.CHANGE));
    }

    @Test
    void aTruncatedMessageIsAProtocolError() {
        for (PeerMessage message : messages()) {
            byte[] bytes = PeerMessageCodec.write(message, 0).bytes();
            for (int size = 0; size < bytes.length; size++) {
                Payload cut = new Payload(PeerMessageCodec.TYPE, Arrays.copyOf(bytes, size));
                assertThatThrownBy(() -> PeerMessageCodec.read(cut, 0))
                        .isInstanceOf(MpregProtocolException.class);
            }
        }
    }
}
