package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.rpc.spi.RpcSettings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Skipping the dependants of a failed command must not overflow the stack. */
class LongSkippedChainTest {

    private static final int LENGTH = 20_000;

    @Test
    void theWholeChainIsSkipped() {
        RpcSettings d = RpcSettings.defaults();
        RpcFixture fixture =
                new RpcFixture(1, RecordCopy.of(d).with("maxCommands", LENGTH).build());
        List<Command> commands = new ArrayList<>(List.of(Command.of("c0", "mpreg.fail")));
        for (int i = 1; i < LENGTH; i++) {
            commands.add(Command.of("c" + i, "mpreg.echo", Ref.to("c" + (i - 1))));
        }
        RpcResult result = fixture.run(RpcRequest.of(commands));
        assertThat(result.outcomes().get("c" + (LENGTH - 1)).skippedBecause()).contains("c0");
    }
}
