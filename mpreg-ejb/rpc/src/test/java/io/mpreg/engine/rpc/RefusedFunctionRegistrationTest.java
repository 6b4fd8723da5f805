package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import org.junit.jupiter.api.Test;

/** A refused registration must not reserve its function name. */
class RefusedFunctionRegistrationTest {

    @Test
    void theNameIsFreeAfterAConflictOfIds() {
        RpcFixture fixture = new RpcFixture(1);
        fixture.client.register(FunctionSpec.named("f").functionId("taken"), call -> 1);
        assertThatThrownBy(
                        () ->
                                fixture.client.register(
                                        FunctionSpec.named("g").functionId("taken"), call -> 2))
                .hasMessageContaining("'taken'");
        fixture.client.register(FunctionSpec.named("g").functionId("free"), call -> 2);
        assertThat(fixture.run(Command.of("a", "g")).result("a")).hasToString("2");
    }
}
