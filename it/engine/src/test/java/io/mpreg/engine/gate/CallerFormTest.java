package io.mpreg.engine.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.spi.BodyCodec;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CallerFormTest {
    @Test
    void aCallerIsStoredAndSentWithTheSameFields() {
        Caller caller = new Caller("shop", "ann", Set.of("hr"), Caller.Origin.LOCAL);
        String stored =
                "{\"application\":\"shop\",\"principal\":\"ann\",\"roles\":[\"hr\"],\"origin\":\"LOCAL\"}";

        assertThat(Caller.FORM.toBytes(caller)).asString(UTF_8).isEqualTo(stored);
        assertThat(Caller.FORM.fromBytes(stored.getBytes(UTF_8))).isEqualTo(caller);
        assertThat(BodyCodec.of(Caller.class).write(caller)).asString(UTF_8).endsWith(stored);
    }
}
