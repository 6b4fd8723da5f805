package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.engine.rpc.spi.SessionRpc;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;

/** Three simulated nodes, and the shorthands of the tests of workflows on them. */
abstract class ClusterFixture {
    RegistrySteps lab;

    /** The edition of the clients that are created from now on. */
    String edition = "0.4";

    void start(String... keys) {
        lab = new RegistrySteps(1, keys).form("a", "b", "c");
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    SessionRpc rpc(String node) {
        return lab.node(node)
                .rpc()
                .client(
                        new ClientContext(
                                new Caller("test", "", Set.of(), Caller.Origin.LOCAL),
                                edition.equals("0.4")
                                        ? Codecs.plain()
                                        : Codecs.inEdition(
                                                Codecs.standard(getClass().getClassLoader()),
                                                Edition.of(edition)),
                                lab.node(node).gate(),
                                lab.platform(node).workers()));
    }

    void submit(String node, String id, Command... steps) {
        lab.await(rpc(node).submitAsync(RpcRequest.inOrder(steps).requestId(id)));
    }

    static Command echo(String name, Object value) {
        return Command.of(name, "mpreg.echo", value);
    }

    WorkflowStatus status(String id) {
        return lab.await(rpc("c").statusAsync(id)).orElseThrow();
    }

    /** Returns the JSON of the result of each step, or its state if it has none. */
    List<String> steps(String id) {
        lab.pass(300);
        return status(id).steps().stream()
                .map(step -> step.call().result().orElse(step.call().state().name()))
                .toList();
    }
}
