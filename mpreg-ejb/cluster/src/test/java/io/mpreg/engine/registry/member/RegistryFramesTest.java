package io.mpreg.engine.registry.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Delta;
import io.mpreg.engine.registry.state.Lineage;
import io.mpreg.engine.registry.state.Proposal;
import io.mpreg.engine.registry.state.RegistryQuestions;
import io.mpreg.engine.registry.state.Renewal;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * The registry's frames of protocol version 3. A release that appends fields must still read these
 * samples.
 */
class RegistryFramesTest {
    private static final Lineage LINEAGE = new Lineage(1, 2, 3, 4, 5, 6);
    private static final DefinitionKey KEY = new DefinitionKey("queue", "q");
    private static final Definition DEFINITION =
            new Definition(List.of(7L, 8L), 9, new byte[] {10});

    private static <T> void assertFrame(
            String hex, T value, Function<T, byte[]> writer, Function<byte[], T> reader) {
        assertThat(HexFormat.of().formatHex(writer.apply(value))).isEqualTo(hex);
        assertThat(reader.apply(HexFormat.of().parseHex(hex)))
                .usingRecursiveComparison()
                .isEqualTo(value);
    }

    private static <T> void assertJson(String json, T value, BodyCodec<T> codec) {
        byte[] frame = BinaryWriter.record(out -> out.text(json.replace('\'', '"')));
        assertFrame(HexFormat.of().formatHex(frame), value, codec::write, codec::read);
    }

    @Test
    void aRenewal() {
        assertJson(
                "{'incarnation':1,'index':2,'stored':3,'leaseMs':4000,'patient':true,'stopping':false}",
                new Renewal(1, 2, 3, 4_000, true, false),
                RegistryQuestions.RENEW.request());
    }

    @Test
    void aDelta() {
        assertFrame(
                "01009a808000"
                        + "01010203040506"
                        + "0b"
                        + "010571756575650171"
                        + "0102070809010a"
                        + "010c",
                new Delta(
                        Optional.of(LINEAGE),
                        11,
                        Map.of(KEY, Optional.of(DEFINITION)),
                        List.of(12L)),
                delta -> BinaryWriter.record(delta::write),
                bytes -> Delta.read(BinaryReader.record(bytes)));
    }

    @Test
    void aProposal() {
        assertFrame(
                "010091808000" + "010c" + "010571756575650171" + "02070809010a",
                new Proposal(List.of(12L), Map.of(KEY, DEFINITION)),
                proposal -> BinaryWriter.record(proposal::write),
                bytes -> Proposal.read(BinaryReader.record(bytes)));
    }

    @Test
    void theOutcomeOfAProposal() {
        assertJson(
                "{'index':11,'refused':[{'kind':'queue','key':'q'}]}",
                new Proposal.Outcome(11, List.of(KEY)),
                RegistryQuestions.PROPOSE.answer());
    }

    @Test
    void theReportOfAMember() {
        assertJson(
                "{'lineage':{'id':1,'founded':2,'epoch':3,'incarnation':4,'parent':5,'fork':6},'index':11,'importing':true,'mayFound':false,'objects':true}",
                new MemberReport(Optional.of(LINEAGE), 11, true, false, true),
                MemberReport.CODEC);
    }
}
