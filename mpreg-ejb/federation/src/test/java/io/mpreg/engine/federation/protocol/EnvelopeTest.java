package io.mpreg.engine.federation.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sibling stands for the envelope that its message would have had. */
class EnvelopeTest {

    private static Envelope whole(int id, int bytes) {
        FederationMessage message =
                new FederationMessage(
                        new Ulid(1, id),
                        FederationMessage.Operation.PUBLISH,
                        "t",
                        Guarantee.FIRE_AND_FORGET,
                        Priority.NORMAL,
                        0,
                        List.of(),
                        List.of(),
                        Headers.of("note", "n".repeat(100)),
                        new Payload("image/png", new byte[bytes]),
                        FederationCodec.EMPTY);
        return new Envelope(
                Envelope.Type.MESSAGE,
                List.of("a", "c"),
                Envelope.Reference.NONE,
                0,
                false,
                message.toBytes(),
                message);
    }

    @ParameterizedTest
    @CsvSource({"3000, 1", "1, 100000"})
    void aSiblingHasItsOwnBodyAndWeightOnEveryPath(int modelBytes, int bytes) {
        Envelope alone = whole(2, bytes);
        Envelope sibling =
                whole(1, modelBytes).sibling(alone.message().id(), alone.message().payload());

        for (Envelope routed :
                List.of(
                        sibling.along(List.of("c"), false),
                        sibling.along(List.of("b", "c"), false),
                        sibling.along(List.of("c"), true))) {
            assertThat(routed.body()).isEqualTo(alone.body());
            assertThat(routed.weight()).isCloseTo(alone.weight(), within(8L));
        }
    }
}
