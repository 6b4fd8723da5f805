package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.rpc.graph.FailureType;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.rpc.provider.Invocation;
import io.mpreg.engine.rpc.remote.RequestQuery;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The frames of protocol version 1. Later versions must read these bytes: never change them. */
class AttemptCodecTest {
    private static <T> void fixed(
            String fields,
            T frame,
            Function<T, BinaryWriter> write,
            Function<BinaryReader, T> read) {
        assertThat(write.apply(frame).toBytes()).isEqualTo(bytes(fields));
        assertThat(read.apply(open(fields))).isEqualTo(frame);
        assertThat(read.apply(open(fields + "ff01")))
                .as("with fields of a later version")
                .isEqualTo(frame);
    }

    private static byte[] bytes(String fields) {
        String hex = fields.replace(" ", "");
        return HexFormat.of().parseHex("0100%02x808000%s".formatted(0x80 | hex.length() / 2, hex));
    }

    private static BinaryReader open(String fields) {
        byte[] bytes = bytes(fields);
        return BinaryReader.record(bytes, 0, bytes.length);
    }

    private static void end(String fields, AttemptEnd end) {
        fixed(
                "07 02" + fields,
                new AttemptCodec.End(7, 2, end),
                AttemptCodec.End::write,
                AttemptCodec.End::read);
    }

    @Test
    void attemptsKeepTheirBytes() {
        Payload one = Payload.json(new byte[] {'1'});
        Invocation invocation =
                new Invocation(
                        "r",
                        "c",
                        "f",
                        "k",
                        "u",
                        Set.of("o"),
                        true,
                        true,
                        List.of(one),
                        Map.of("n", new Payload("a/b", new byte[] {9})),
                        Priority.CRITICAL,
                        105,
                        Headers.NONE,
                        false,
                        false,
                        false,
                        Optional.empty());
        fixed(
                "07 0170 03 00 05 0172 0163 0166 016b 0175 01016f 010231 01016e0303612f6209",
                new AttemptCodec.Invoke(7, "p", invocation),
                frame -> frame.write(100),
                in -> AttemptCodec.Invoke.read(in, 100));
        fixed(
                "07 808080808080808040 0173",
                new AttemptCodec.Progress(7, 2, "s"),
                AttemptCodec.Progress::write,
                AttemptCodec.Progress::read);
        fixed("07", 7L, AttemptCodec::cancel, BinaryReader::number);
        end("00 0231", new AttemptEnd.Returned(one));
        end("01 016d", new AttemptEnd.Raised("m", FailureType.NONE));
        end(
                "01 016d 20 01 02 0161 0162",
                new AttemptEnd.Raised("m", new FailureType(List.of("a", "b"), true)));
        end("02 016d", new AttemptEnd.Refused("m"));
        end("03 016d", new AttemptEnd.Lost("m", false));
        end("04 016d", new AttemptEnd.Lost("m", true));
        end("04 016d 41", new AttemptEnd.Lost("m", true, true));
        end("05 016d", new AttemptEnd.Denied("m"));
        assertThat(AttemptCodec.End.read(open("07 02 63 016d")).end())
                .isEqualTo(new AttemptEnd.Raised("m", FailureType.NONE));
        assertThat(
                        List.of(
                                FrameType.CALL_INVOKE,
                                FrameType.CALL_END,
                                FrameType.CALL_CANCEL,
                                FrameType.CALL_PROGRESS,
                                FrameType.CALL_QUERY))
                .extracting(FrameType::code)
                .containsExactly(32, 33, 34, 35, 36);
    }

    @Test
    void entriesAndQueriesKeepTheirJson() {
        String entry =
                "{'function':'f','functionId':'i','version':'1.2','resources':['r'],'tags':['t'],"
                        + "'idempotent':true,'description':'d','parameters':{'p':'q'},'result':'v',"
                        + "'owner':'user u','mayShare':true,'claim':'01 a'";
        assertThat(FunctionEntry.read(json(entry + ",'later':1}")).write())
                .isEqualTo(json(entry + "}"));
        byte[] query =
                json(
                        "{'kind':'STORED','id':'r','caller':{'application':'a','principal':'u',"
                                + "'roles':['o'],'origin':'REMOTE'},'detail':'d'}");
        byte[] frame = bytes("%02x".formatted(query.length) + HexFormat.of().formatHex(query));
        BodyCodec<RequestQuery> codec = RequestQuery.OWN.request();
        assertThat(codec.write(codec.read(frame))).isEqualTo(frame);
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }
}
