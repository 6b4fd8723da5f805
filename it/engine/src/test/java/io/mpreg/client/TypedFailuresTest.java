package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.MpregRpcException;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.MpregServices;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Retry;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import jakarta.ejb.EJBException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** A function's failure keeps its type, however its provider and its caller reach the node. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class TypedFailuresTest {

    private static final int MAX_PAYLOAD = 64 << 10;

    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ThreadTimers timers = new ThreadTimers(Thread::new);
    private final Map<String, MpregClient> clients = new LinkedHashMap<>();
    private LocalNode node;
    private volatile FunctionHandler function = call -> null;

    @BeforeAll
    void start(@TempDir Path folder) {
        Map<String, String> keys =
                Map.of(
                        "mpreg.node.data-dir",
                        folder.toString(),
                        "mpreg.transport.max-payload",
                        "64KiB",
                        "mpreg.transport.max-frame",
                        "256KiB");
        node =
                LocalNode.start(
                        NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key))).node(),
                        new Platform(Clock.system(), timers, workers, Thread::new));
        clients.put("JVM", node.client("test", Codecs.plain()));
        for (Dialect dialect : Dialect.values()) {
            clients.put(
                    dialect.name(),
                    new ProtocolClient(
                                    new Wire(node, dialect),
                                    ClientSettings.of("test"),
                                    ClientThreads.own(),
                                    new ApplicationCodec.Unbound(Codecs.plain()))
                            .start());
        }
        clients.forEach(
                (name, client) ->
                        client.rpc()
                                .register(
                                        FunctionSpec.named(name + ".pay"),
                                        call -> function.invoke(call)));
    }

    @AfterAll
    void stop() {
        clients.values()
                .forEach(
                        client -> {
                            if (client instanceof RemoteMpregClient remote) {
                                remote.close();
                            }
                        });
        node.close();
        timers.close();
        workers.shutdownNow();
    }

    private void everyCallerGets(Class<?> exception, String type, String message) {
        for (String provider : clients.keySet()) {
            clients.forEach(
                    (caller, client) ->
                            assertThatThrownBy(() -> client.rpc().call(provider + ".pay"))
                                    .as(caller + " calls " + provider)
                                    .hasMessageContaining(message)
                                    .isInstanceOfSatisfying(
                                            MpregRpcException.class,
                                            e -> {
                                                assertThat(e.getClass()).isEqualTo(exception);
                                                assertThat(e.code())
                                                        .isEqualTo(ErrorCode.EXECUTION_FAILED);
                                                assertThat(e.type()).isEqualTo(type);
                                            }));
        }
    }

    private static FunctionHandler throwing(Exception failure) {
        return call -> {
            throw failure;
        };
    }

    @Test
    void aFaultHasTheClassInsideTheContainersWrapper() {
        function = throwing(new EJBException(new FileNotFoundException("gone")));
        everyCallerGets(MpregRpcException.class, "java.io.FileNotFoundException", "gone");
    }

    @Test
    void aRefusalIsCaughtAsOneAlsoThroughAnotherFunction() {
        function = throwing(new MpregRefusalException("card-declined", "expired"));
        everyCallerGets(MpregRefusalException.class, "card-declined", "expired");

        clients.get("JVM").rpc().register(FunctionSpec.named("inner"), function);
        function = call -> clients.get("JVM").rpc().callAsync("inner");
        everyCallerGets(MpregRefusalException.class, "card-declined", "expired");
    }

    @Test
    void theTypeOfARefusalIsNeverTroubleOfItsProvider() {
        function = throwing(new MpregRefusalException("MPREG-1006", "no"));
        everyCallerGets(MpregRefusalException.class, "MPREG-1006", "no");

        function = throwing(new MpregRefusalException(MpregRpcException.UNSENDABLE_VALUE, "no"));
        everyCallerGets(MpregRefusalException.class, MpregRefusalException.class.getName(), "no");
    }

    @Test
    void aValueThatCannotBeEncodedOrIsTooLargeIsUnsendable() {
        for (Object value :
                List.of(new Object(), "x".repeat(MAX_PAYLOAD), "x".repeat(40 * MAX_PAYLOAD))) {
            function = call -> value;
            everyCallerGets(MpregRpcException.class, MpregRpcException.UNSENDABLE_VALUE, "");
        }
    }

    @Test
    void aFaultWithAnOverlongMessageKeepsItsType() {
        function = throwing(new MpregRefusalException("long", "x".repeat(40 * MAX_PAYLOAD)));
        for (String provider : List.of("JSON", "BINARY")) {
            assertThatThrownBy(() -> clients.get("JVM").rpc().call(provider + ".pay"))
                    .isInstanceOfSatisfying(
                            MpregRefusalException.class,
                            e -> assertThat(e.type()).isEqualTo("long"));
        }
    }

    @Test
    void aRetryRuleFindsASuperclassAndTheCodeOfANestedFailure() {
        Retry twice = Retry.attempts(2).backoff(Duration.ofMillis(1));
        for (String provider : clients.keySet()) {
            assertThat(runs(provider, new FileNotFoundException(), twice.on(IOException.class)))
                    .isEqualTo(2);
            assertThat(runs(provider, new IllegalStateException(), twice.on(IOException.class)))
                    .isEqualTo(1);
            assertThat(
                            runs(
                                    provider,
                                    MpregException.of(ErrorCode.CONFLICT, "taken"),
                                    twice.on("MPREG-1409")))
                    .isEqualTo(2);
        }
    }

    private int runs(String provider, Exception failure, Retry rule) {
        AtomicInteger runs = new AtomicInteger();
        function =
                call -> {
                    runs.incrementAndGet();
                    throw failure;
                };
        clients.get("JVM")
                .rpc()
                .execute(RpcRequest.of(Command.of("x", provider + ".pay").retry(rule)));
        return runs.get();
    }

    @Test
    void aCallWhoseApplicationHasLostItsContextIsALostProvider() {
        Executor stopped =
                task -> {
                    throw new IllegalStateException("the application is not available");
                };
        node.client("stopped", Codecs.plain(), stopped)
                .rpc()
                .register(FunctionSpec.named("late").concurrency(1), call -> 1);

        // The second call needs the slot of the first.
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> clients.get("JVM").rpc().call("late"))
                    .hasMessageContaining("is not available")
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.PROVIDER_UNREACHABLE));
        }
    }

    @MpregService("BINARY")
    interface Payments {
        void pay();
    }

    @Test
    void aProxyThrowsTheRefusal() {
        function = throwing(new MpregRefusalException("card-declined", "expired"));
        for (MpregClient client : clients.values()) {
            assertThatThrownBy(MpregServices.proxy(client, Payments.class)::pay)
                    .isInstanceOfSatisfying(
                            MpregRefusalException.class,
                            e -> assertThat(e.type()).isEqualTo("card-declined"));
        }
    }
}
