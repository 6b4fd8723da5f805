package io.mpreg.engine.released;

import static io.mpreg.api.rpc.EventDependency.Operator.EQUALS;
import static io.mpreg.api.spi.WorkflowFunctions.VALUE;
import static io.mpreg.engine.released.DataRecorder.HOUR;
import static io.mpreg.engine.released.DataRecorder.guaranteed;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.WorkflowClient;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.node.NodesOnFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The part of {@link DataRecorder} that records workflows with signals, conditions, kinds and
 * listeners. Their steps are functions of the node, so they need no provider.
 */
final class SignalRecorder {

    static final Signal<String> PAID = Signal.of("paid", String.class);
    static final Signal<String> APPROVED = Signal.of("approved", String.class);

    private SignalRecorder() {}

    static void record(NodesOnFiles nodes, DeferredOperations operations, Path exports)
            throws IOException {
        MpregClient ann = DataRecorder.user(nodes, "a", "ann");
        nodes.run(() -> signals(ann.workflows()));
        nodes.run(() -> conditions(ann.rpc()));
        nodes.run(() -> equalWaits(ann.rpc()));

        // The outbox still has these two rows. The listener has the event for the first.
        RpcRequest late =
                RpcRequest.of(Command.of("r", VALUE, Ref.event("shipped").within(HOUR)))
                        .requestId("listened");
        DeferredOperation call = operations.call(late);
        nodes.run(() -> ann.rpc().submit(WorkflowFunctions.listener(late, call.id())));
        nodes.run(() -> ann.topics().publish(guaranteed("shipped", "parcel")));
        Files.write(exports.resolve("outbox-workflow"), call.toBytes());
        Files.write(
                exports.resolve("outbox-signal"),
                operations
                        .call(WorkflowFunctions.carrier("patient", PAID.name(), "by row"))
                        .toBytes());
    }

    /**
     * Records a workflow from an outbox that has taken one event over from its listener, and waits
     * for a second.
     */
    static void takeover(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.start(data, DataRecorder.NODE, DataRecorder.START)) {
            MpregClient ann = DataRecorder.user(nodes, "a", "ann");
            RpcRequest heir =
                    RpcRequest.inOrder(
                                    Command.of("first", VALUE, Ref.event("shipped").within(HOUR)),
                                    Command.of(
                                            "second", VALUE, Ref.event("delivered").within(HOUR)))
                            .requestId("heir");
            DeferredOperation call = DataRecorder.operations().call(heir);
            nodes.run(() -> ann.rpc().submit(WorkflowFunctions.listener(heir, call.id())));
            nodes.run(() -> ann.topics().publish(guaranteed("shipped", "parcel")));
            assertThat(nodes.call(() -> ann.transactions().deliver(List.of(call)))).isEmpty();
            nodes.idle(Duration.ofSeconds(2));
            Archives.pack(data, archive);
        }
    }

    private static void signals(WorkflowClient workflows) {
        Flow signalled = workflows.define("shipping", "signalled");
        signalled.await(PAID, HOUR);
        signalled.await(APPROVED, HOUR);
        signalled.start();
        assertThat(workflows.signal("signalled", APPROVED, "before its turn")).isTrue();

        Flow follower = workflows.define("billing", "follower");
        follower.awaitEnd("signalled");
        follower.start();

        Flow patient = workflows.define("billing", "patient");
        patient.await(PAID, HOUR, "unpaid");
        patient.start();

        assertThat(workflows.signal("unborn", PAID, "kept")).isFalse();
    }

    private static void conditions(RpcClient rpc) {
        rpc.submit(
                RpcRequest.of(
                                Command.of("size", VALUE, "small"),
                                Command.of("freight", VALUE, "ran")
                                        .when(Ref.to("size"), EQUALS, "large"),
                                Command.of(
                                        "answer", VALUE, Ref.signal(APPROVED.name()).within(HOUR)),
                                Command.of("accept", VALUE, "ran")
                                        .when(Ref.to("answer"), EQUALS, "yes"),
                                Command.of("decline", VALUE, "ran")
                                        .when(Ref.to("answer"), EQUALS, "no"))
                        .requestId("conditional"));
        rpc.submit(RpcRequest.of(Command.of("r", VALUE, "done")).requestId("ended").kind("audit"));
    }

    private static void equalWaits(RpcClient rpc) {
        rpc.submit(
                RpcRequest.inOrder(
                                Command.of("first", VALUE, Ref.event("scanned").within(HOUR)),
                                Command.of("second", VALUE, Ref.event("scanned").within(HOUR)))
                        .requestId("twice"));
    }
}
