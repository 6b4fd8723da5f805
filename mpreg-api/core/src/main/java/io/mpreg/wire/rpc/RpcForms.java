package io.mpreg.wire.rpc;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.MILLIS;
import static io.mpreg.wire.form.FieldTypes.NUMBER;
import static io.mpreg.wire.form.FieldTypes.PATTERNS;
import static io.mpreg.wire.form.FieldTypes.ROUNDED;
import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.api.rpc.Cacheability;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcPlan;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.name.TopicGrammar;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The operations that provide, list and watch functions. Calls and their results are written and
 * read by hand, because they are frequent and also stored.
 */
public final class RpcForms {

    private static final double NANOS_PER_MILLI = 1e6;

    private static final Form<String> PROVIDER = TEXT.in("provider");

    private static final FieldType<String> FUNCTION =
            FieldType.of(
                    (in, name) -> {
                        String function = in.text(name);
                        in.validate(name, () -> TopicGrammar.checkTopic(function));
                        return function;
                    },
                    TEXT::json);

    private static final Form<Cacheability> CACHEABILITY =
            Form.builder(Cacheability.class)
                    .rename("timeToLive", "ttlMs")
                    .as("timeToLive", FieldType.of(RpcForms::positive, MILLIS::json))
                    .omitPreset("tags", "dependsOn")
                    .build();

    public static final Form<CommandProgress> COMMAND =
            Form.builder(CommandProgress.class)
                    .with(Double.class, ROUNDED)
                    .as("percent", NUMBER)
                    .as("runningMs", NUMBER)
                    .extra("commandId", CommandProgress::commandId)
                    .order("commandId")
                    .build();

    /** The usage of a command. It is part of a stored result. */
    public static final Form<CommandOutcome.Usage> USAGE =
            Form.builder(CommandOutcome.Usage.class)
                    .rename("cpuMs", "cpuNs")
                    .as(
                            "cpuMs",
                            ROUNDED.convert(
                                    nanos -> nanos / NANOS_PER_MILLI,
                                    millis -> millis * NANOS_PER_MILLI))
                    .extra("cpuMs", usage -> (long) Math.ceil(usage.cpuMs()))
                    .order("cpuMs")
                    .build();

    /** The reply to {@code rpc.explain}. */
    public static final Form<RpcPlan> PLAN = Form.of(RpcPlan.class);

    /** The flag of {@link #REGISTER} that keeps a function for its own application. */
    public static final String PRIVATE = "private";

    public static final Operation<FunctionSpec, String> REGISTER =
            Operation.of(
                    "rpc.register",
                    Form.builder(FunctionSpec.class)
                            .rename("name", "function")
                            .as("name", FUNCTION)
                            .as("parameters", FieldTypes.STRINGS)
                            .as("topics", PATTERNS)
                            .with(Cacheability.class, CACHEABILITY)
                            .preset("version", "1")
                            .atLeast("concurrency", 0)
                            .constant("exported", false)
                            .omitPreset(
                                    "resources",
                                    "tags",
                                    "concurrency",
                                    "description",
                                    "parameters",
                                    "result",
                                    "topics")
                            .build(),
                    PROVIDER);

    public static final Operation<String, Nothing> UNREGISTER =
            Operation.of("rpc.unregister", PROVIDER, Nothing.FORM);

    public static final Operation<String, Boolean> CANCEL =
            Operation.of("rpc.cancel", TEXT.in("requestId"), FLAG.in("cancelled"));

    /**
     * A cancellation with all its fields.
     *
     * @param arrived see {@link ArrivedRequests}
     */
    public record Cancellation(String requestId, boolean arrived) {}

    public static final Operation<Cancellation, Boolean> CANCELLATION =
            Operation.of(CANCEL.name(), Form.of(Cancellation.class), CANCEL.reply());

    public static final Operation<String, List<FunctionInfo>> LIST =
            Operation.of(
                    "rpc.list",
                    TEXT.orElse("#").in("pattern"),
                    Form.builder(FunctionInfo.class)
                            .rename("name", "function")
                            .build()
                            .list()
                            .in("functions"));

    public static final Operation<String, Optional<CommandProgress>> PROGRESS =
            Operation.of("rpc.monitor", TEXT.in("commandId"), COMMAND.optional().in("progress"));

    public static final Operation<Nothing, List<CommandProgress>> ACTIVE =
            Operation.of("rpc.active", Nothing.FORM, COMMAND.list().in("commands"));

    public static final Operation<Nothing, List<FunctionReport>> ANALYTICS =
            Operation.of(
                    "rpc.analytics",
                    Nothing.FORM,
                    Form.builder(FunctionReport.class)
                            .inline("breakdown", Form.of(FunctionReport.Breakdown.class))
                            .omitPreset("refusals")
                            .build()
                            .list()
                            .in("functions"));

    private RpcForms() {}

    private static Duration positive(Fields in, String name) {
        return in.timeout(name).orElseThrow(() -> in.invalid(name, "it must be positive"));
    }
}
