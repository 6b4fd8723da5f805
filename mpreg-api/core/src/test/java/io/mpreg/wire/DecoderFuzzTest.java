package io.mpreg.wire;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.bin.BinaryException;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.bin.PublishCodec;
import io.mpreg.wire.bin.StringCache;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.RawPaths;
import org.junit.jupiter.api.Tag;

/**
 * A decoder either reads its input or refuses it with its own exception, and every decoded value
 * can be encoded again. With {@code JAZZER_FUZZ=1} in the environment Jazzer searches for
 * counterexamples; otherwise the stored inputs are run.
 */
@Tag("slow")
class DecoderFuzzTest {

    @FuzzTest
    void json(byte[] bytes) {
        try {
            Json.parse(Json.write(Json.parse(bytes)));
        } catch (JsonException expected) {
            return;
        }
    }

    @FuzzTest
    void request(byte[] bytes) {
        try {
            Json.write(Json.parse(bytes, RawPaths.of("payload", "value", "commands")));
        } catch (JsonException expected) {
            return;
        }
    }

    @FuzzTest
    void binary(byte[] bytes) {
        try {
            BinaryReader in = new BinaryReader(bytes, new StringCache());
            int type;
            while ((type = in.next()) >= 0) {
                message(in, type);
            }
        } catch (BinaryException | MpregRequestException expected) {
            return;
        }
    }

    private static void message(BinaryReader in, int type) {
        switch (type) {
            case MessageType.JSON -> request(in);
            case MessageType.PUBLISH -> {
                in.number();
                PublishCodec.publication(in);
            }
            case MessageType.PUBLISHED -> {
                in.number();
                PublishCodec.receipt(in);
            }
            case MessageType.MESSAGE, MessageType.MESSAGES -> PublishCodec.shared(in, type);
            default -> {}
        }
    }

    private static void request(BinaryReader in) {
        try {
            Json.parse(in.rest());
        } catch (JsonException expected) {
            return;
        }
    }
}
