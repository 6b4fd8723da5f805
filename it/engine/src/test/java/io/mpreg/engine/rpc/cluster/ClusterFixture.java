package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.Message;
import io.mpreg.api.Registration;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Three simulated nodes, and functions that return when a test says so. */
abstract class ClusterFixture {
    final Map<String, String> keys = new HashMap<>();
    final SimulatedNodes nodes =
            new SimulatedNodes(1, Path.of("unused"), ConfigKeys.settings(keys)).inMemory();
    final List<Held> held = new ArrayList<>();

    /** An invocation that has not returned. */
    record Held(String node, RpcContext context, CompletableFuture<Object> result) {}

    @BeforeEach
    void start() {
        nodes.start("a", "b", "c");
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    RpcClient rpc(String node) {
        return nodes.client(node).rpc();
    }

    RpcClient rpc(String node, String user, String... roles) {
        return nodes.node(node)
                .as(new Identity(user, Set.of(roles)))
                .client("test", Codecs.plain())
                .rpc();
    }

    /** Provides a function that returns the id of its node. */
    Registration serve(String node, FunctionSpec spec) {
        return rpc(node).register(spec, call -> node);
    }

    Registration hold(String node, FunctionSpec spec) {
        return rpc(node)
                .register(
                        spec,
                        call -> {
                            Held one = new Held(node, call, new CompletableFuture<>());
                            held.add(one);
                            return one.result;
                        });
    }

    /** Starts a request and lets it reach its providers. */
    CompletableFuture<RpcResult> begin(String node, RpcRequest request) {
        CompletableFuture<RpcResult> result = rpc(node).executeAsync(request).toCompletableFuture();
        pass(20);
        return result;
    }

    static RpcRequest request(Object... args) {
        return RpcRequest.of(Command.of("x", "f", args));
    }

    /** Returns the value of the command {@code x}, or the code of its error. */
    String outcome(CompletionStage<RpcResult> result) {
        CommandOutcome outcome = nodes.await(result).outcomes().get("x");
        return outcome.error()
                .map(CommandOutcome.Error::code)
                .orElseGet(() -> String.valueOf(outcome.value().orElseThrow().as(Object.class)));
    }

    String call(String node) {
        return outcome(begin(node, request()));
    }

    String call(String node, Command command) {
        return outcome(begin(node, RpcRequest.of(command)));
    }

    void pass(long millis) {
        nodes.pass(millis);
    }

    long metric(String node, String name) {
        return ((Number) nodes.client(node).monitor().metrics().get("rpc.cluster." + name))
                .longValue();
    }

    /** Collects the messages that a subscriber on a node gets. */
    List<Message<Map<String, Object>>> events(String node, String pattern) {
        List<Message<Map<String, Object>>> heard = new ArrayList<>();
        nodes.client(node)
                .topics()
                .<Map<String, Object>>subscribe(
                        SubscriptionSpec.of(pattern), Object.class, heard::add);
        return heard;
    }
}
