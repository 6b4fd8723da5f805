package io.mpreg.engine.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The stored forms of locks and counters, which later releases must read. */
class LockFormatTest {

    private static final String LEASE =
            "01ac0201016c"
                    + "ffffffffffffffff"
                    + "0202020202020202"
                    + "03616e6e"
                    + "0161"
                    + "fdfdfdfdfdfdfdfd"
                    + "904e01";

    private static byte[] record(String fields) {
        return BinaryWriter.record(out -> out.rest(HexFormat.of().parseHex(fields)));
    }

    private static Definition stored(String fields) {
        return new Definition(Definition.UNTRACKED, 1, record(fields));
    }

    @Test
    void aLeaseHasItsBytes() {
        StoredLease lease =
                new StoredLease(
                        new Claim(
                                new LeaseId("l", -1, 0x0202020202020202L),
                                "ann",
                                new Member("a", 0xfdfdfdfdfdfdfdfdL),
                                10_000,
                                true),
                        300,
                        true);
        assertThat(lease.toBytes()).isEqualTo(record(LEASE));
        assertThat(StoredLease.of(stored(LEASE).value())).isEqualTo(lease);
        assertThatThrownBy(() -> StoredLease.of(record("02"))).hasMessageContaining("lock version");
    }

    @Test
    void theHigherCounterAndTheHigherFenceWinAnImport() {
        assertThat(CounterKeeper.KIND.merger().merge(stored("7f"), stored("8001")))
                .isEqualTo(record("8001"));
        assertThat(CounterKeeper.KIND.merger().merge(stored("8001"), stored("7f")))
                .isEqualTo(record("8001"));
        assertThat(Fences.KIND.merger().merge(stored("0509"), stored("0600")))
                .isEqualTo(record("0600"));
        assertThat(Fences.KIND.merger().merge(stored("0600"), stored("0509")))
                .isEqualTo(record("0600"));
    }
}
