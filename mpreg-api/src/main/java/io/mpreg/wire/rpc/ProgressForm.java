package io.mpreg.wire.rpc;

import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.wire.Fields;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of command progress and function statistics, used in the replies to {@code
 * rpc.monitor}, {@code rpc.active} and {@code rpc.analytics}.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class ProgressForm {

    private ProgressForm() {}

    /** Writes the progress of a command. */
    public static Map<String, @Nullable Object> of(CommandProgress progress) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put("commandId", progress.commandId());
        object.put("requestId", progress.requestId());
        object.put("command", progress.command());
        object.put("function", progress.function());
        object.put("node", progress.node());
        progress.status().ifPresent(status -> object.put("status", status.name()));
        object.put("percent", progress.percent());
        object.put("step", progress.step());
        object.put("runningMs", progress.runningMs());
        progress.estimatedLeftMs()
                .ifPresent(left -> object.put("estimatedLeftMs", Math.round(left)));
        return object;
    }

    /** Reads the progress of a command. */
    public static CommandProgress progress(Fields object) {
        return new CommandProgress(
                object.text("requestId"),
                object.text("command"),
                object.text("function", ""),
                object.text("node", ""),
                object.choice("status", CommandStatus.class),
                object.number("percent"),
                object.text("step", ""),
                object.number("runningMs"),
                object.has("estimatedLeftMs")
                        ? OptionalDouble.of(object.number("estimatedLeftMs"))
                        : OptionalDouble.empty());
    }

    /** Writes the statistics of a function. */
    public static Map<String, @Nullable Object> of(FunctionReport report) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        object.put("function", report.function());
        object.put("calls", report.calls());
        object.put("errors", report.errors());
        object.put("inFlight", report.inFlight());
        object.put("totalMs", report.totalMs());
        object.put("p50Ms", report.p50Ms());
        object.put("p95Ms", report.p95Ms());
        object.put("p99Ms", report.p99Ms());
        object.put("averageWaitMs", report.averageWaitMs());
        FunctionReport.Breakdown parts = report.breakdown();
        object.put("cpuMs", parts.cpuMs());
        object.put("allocatedBytes", parts.allocatedBytes());
        object.put("waitingShare", parts.waitingShare());
        object.put("travellingShare", parts.travellingShare());
        object.put("runningShare", parts.runningShare());
        object.put("awaitedCommands", parts.awaitedCommands());
        object.put("awaitedEvents", parts.awaitedEvents());
        object.put("publishedEvents", parts.publishedEvents());
        return object;
    }

    /** Reads the statistics of a function. */
    public static FunctionReport report(Fields object) {
        return new FunctionReport(
                object.text("function"),
                object.whole("calls"),
                object.whole("errors"),
                object.integer("inFlight"),
                object.number("totalMs"),
                object.number("p50Ms"),
                object.number("p95Ms"),
                object.number("p99Ms"),
                object.number("averageWaitMs"),
                new FunctionReport.Breakdown(
                        object.number("cpuMs"),
                        object.whole("allocatedBytes"),
                        object.number("waitingShare"),
                        object.number("travellingShare"),
                        object.number("runningShare"),
                        object.whole("awaitedCommands"),
                        object.whole("awaitedEvents"),
                        object.whole("publishedEvents")));
    }

    /** Writes the usage of a command. */
    public static Map<String, Object> usage(CommandOutcome.Usage usage) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("cpuMs", (long) Math.ceil(usage.cpuMs()));
        object.put("cpuNs", Math.round(usage.cpuMs() * 1e6));
        usage.allocatedBytes().ifPresent(bytes -> object.put("allocatedBytes", bytes));
        return object;
    }

    /** Reads the field {@code usage} of an object. */
    public static Optional<CommandOutcome.Usage> usageIn(Fields object) {
        if (!object.has("usage")) {
            return Optional.empty();
        }
        Fields usage = object.object("usage");
        return Optional.of(
                new CommandOutcome.Usage(
                        usage.number("cpuNs") / 1e6,
                        usage.has("allocatedBytes")
                                ? OptionalLong.of(usage.whole("allocatedBytes"))
                                : OptionalLong.empty()));
    }
}
