package io.mpreg.wire.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.mpreg.api.Payload;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.Scalars;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonKindTest {
    private static final Map<JsonKind, Class<?>> TYPES =
            Map.of(
                    JsonKind.BOOLEAN, boolean.class,
                    JsonKind.INTEGER, long.class,
                    JsonKind.NUMBER, double.class);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0",
                "0.00",
                "-17 ",
                "3.0",
                "1.5",
                "1.5e1",
                "15E-1",
                "true",
                "false\n",
                "'17'",
                "'+17'",
                "'1.'",
                "'.5'",
                "'1,5'",
                "'TRUE'",
                "'yes'",
                "'NaN'",
                "'-Infinity'",
                "''",
                "'e'",
                "'2027-01-03'",
                "'1.2.3'",
                "'1e9999999999'"
            })
    void aKindAdmitsTheScalarsThatTheCodecReads(String json) {
        Payload value = Payload.json(json.replace('\'', '"'));
        Object scalar = Objects.requireNonNull(Json.parse(value.bytes()));
        TYPES.forEach(
                (kind, type) ->
                        assertThat(kind.admits(JsonKind.of(value)))
                                .as("%s", type)
                                .isEqualTo(catchThrowable(() -> Scalars.of(scalar, type)) == null));
    }
}
