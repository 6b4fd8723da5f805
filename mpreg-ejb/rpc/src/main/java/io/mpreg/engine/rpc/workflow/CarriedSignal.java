package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.rpc.CallWriter;
import io.mpreg.wire.rpc.NewerFields;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The signal or cancellation that a workflow carries, without its payload. */
record CarriedSignal(Line line, @Nullable String chosenId) {

    /** The signals of one sender and name for one workflow. */
    record Line(String sender, SignalAddress to) {}

    /** Returns the name under which signals share their limit. */
    String share() {
        return line.to.name() + " " + line.sender;
    }

    /** Returns the signal of a workflow; null unless it carries one. */
    static @Nullable CarriedSignal of(StoredCall call) {
        if (call.request().kind().filter(WorkflowFunctions::carries).isEmpty()) {
            return null;
        }
        Command step = call.request().commands().get(0);
        String workflow = text(step, 0);
        boolean cancels = step.function().equals(WorkflowFunctions.CANCEL);
        String name = cancels ? SignalAddress.CANCELLATION : text(step, 1);
        return workflow == null || name == null || mayLinger(call, step)
                ? null
                : new CarriedSignal(
                        new Line(call.caller().owner(), new SignalAddress(workflow, name)),
                        // A second cancellation repeats the first.
                        cancels ? name : text(step, WorkflowFunctions.SIGNAL_ID));
    }

    /* Anybody can name this kind. A workflow that waits for anything but its delivery must not hold up the time-outs of others. */
    private static boolean mayLinger(StoredCall call, Command step) {
        List<Fields> steps =
                Fields.of(Json.message(call.payload().bytes(), CallWriter.ARGUMENTS))
                        .objects("commands");
        return steps.size() > 1
                || !List.of(WorkflowFunctions.SIGNAL, WorkflowFunctions.CANCEL)
                        .contains(step.function())
                || call.request().onEnd().isPresent()
                || call.moment().isPresent()
                || NewerFields.waits(steps.get(0), true)
                || !step.delay().isZero()
                || step.notBefore().isPresent()
                || step.retry().isPresent()
                || step.compensation().isPresent();
    }

    private static @Nullable String text(Command step, int argument) {
        return argument < step.args().size()
                        && step.args().get(argument) instanceof RawJson value
                        && Json.parse(value.utf8()) instanceof String text
                ? text
                : null;
    }
}
