package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import io.mpreg.it.compatibility.twin.program.Setup;

/** Questions about a workflow that never was, in each round that can have a fault. */
public final class UnknownIdScene implements Scene {

    @Override
    public void write(Script script) {
        for (int round = 2; round < Setup.LAST_ROUND; round++) {
            script.step(
                    round,
                    "status of an unknown id",
                    server -> server.mpreg().rpc().status("unknown"));
            script.step(
                    round,
                    "cancel an unknown id",
                    server -> server.mpreg().rpc().cancel("unknown"));
        }
    }
}
