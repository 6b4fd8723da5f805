package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.PositionText;
import io.mpreg.cli.terminal.Row;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.rpc.ResultForm;
import io.mpreg.wire.rpc.WorkflowOptions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code workflow}. */
@Command(name = "workflow", description = "Workflows: stored steps, which outlive their node.")
public final class WorkflowCommands extends BaseCommand {
    private static final String STEP =
            "The name of the step, or latest:NAME for the last one of that name in any stage.";

    public WorkflowCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists workflows, newest first.")
    void ls(
            @Option(names = "--state", description = "One of ${COMPLETION-CANDIDATES}.")
                    @Nullable WorkflowState state,
            @Option(
                            names = "--cause",
                            description = "Why they do not succeed: ${COMPLETION-CANDIDATES}.")
                    @Nullable StopCause cause,
            @Option(names = "--stuck", description = "Only those that need an operator.")
                    @Nullable Boolean stuck,
            @Option(names = "--kind", description = "Only those of this kind.")
                    @Nullable String kind,
            @Option(
                            names = "--from",
                            paramLabel = "TIME",
                            description =
                                    "Only those submitted since an age such as 15m, or a time.")
                    @Nullable String from,
            @Option(
                            names = "--until",
                            paramLabel = "TIME",
                            description = "Only those submitted before an age or a time.")
                    @Nullable String until,
            @Mixin CarriedOption carried,
            @Option(
                            names = "--limit",
                            defaultValue = "100",
                            description = "The greatest number of rows. Default: 100.")
                    int limit) {
        positive("--limit", limit);
        Row page =
                rest().list(
                                "workflows",
                                Row.of(
                                        "state",
                                        state,
                                        "cause",
                                        cause,
                                        "stuck",
                                        stuck,
                                        "kind",
                                        kind,
                                        "from",
                                        time(from),
                                        "until",
                                        time(until),
                                        "with",
                                        carried.parameter()),
                                limit);
        terminal.table(page, WorkflowText.LIST);
        if (!terminal.isJson()) {
            terminal.note(WorkflowText.counts(page));
        }
    }

    @Command(
            aliases = "show",
            description = "Shows a workflow with its stages, steps, children and errors.")
    void info(
            @Parameters(paramLabel = "ID") String id,
            @Option(
                            names = "--payload",
                            description = "Also shows the arguments of the next tries.")
                    @Nullable Boolean payload) {
        Row workflow = rest().get(path("workflows", id), Row.of("payload", payload));
        terminal.result(workflow, WorkflowText.status(workflow, terminal.width()));
    }

    @Command(description = "Prints the outcome and the value of each step of an ended workflow.")
    void result(@Parameters(paramLabel = "ID") String id) {
        Row result = rest().get(path("workflows", id, "result"), ResultForm.VALUES);
        terminal.result(result, WorkflowText.result(result, terminal.width()));
    }

    @Command(description = "Submits a workflow, and prints its id.")
    void submit(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "WORKFLOW",
                            description =
                                    "The fields of rpc.submit as JSON, or - for the standard input.")
                    @Nullable String request,
            @Option(names = "--id", description = "Its id, under which it runs only once.")
                    @Nullable String id,
            @Mixin CarriedOption carried,
            @Mixin PayloadSource source) {
        if (!(source.jsonIfGiven(terminal, request).orElse(null) instanceof RawJson json)
                || json.utf8()[0] != '{') {
            throw CommandFailure.wrongUse(
                    "give the workflow as a JSON object with \"commands\", as - or with --file");
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(Json.fields(json));
        if (terminal.edition().has(EditionOption.UNDO_ON_PURPOSE)) {
            fields.putIfAbsent(WorkflowOptions.UNDO_ON_PURPOSE, true);
        }
        if (terminal.edition().has(EditionOption.KEEP_RESULTS)) {
            fields.putIfAbsent(WorkflowOptions.KEEP_RESULTS, true);
        }
        if (!carried.values().isEmpty()) {
            Object given = fields.get("headers");
            Map<String, String> headers =
                    new LinkedHashMap<>(
                            Fields.of(given instanceof RawJson raw ? Json.parse(raw.utf8()) : given)
                                    .texts());
            headers.putAll(carried.headers());
            fields.put("headers", headers);
        }
        Row body = new Row(fields);
        Row reply =
                rest().send("POST", "workflows", id == null ? body : body.with("requestId", id));
        terminal.result(reply, reply.text("requestId"));
    }

    @Command(
            description =
                    "Ends one wait for a signal, or keeps the signal until the workflow exists.")
    void signal(
            @Parameters(index = "0", paramLabel = "ID") String id,
            @Parameters(index = "1", paramLabel = "SIGNAL") String signal,
            @Parameters(
                            index = "2",
                            arity = "0..1",
                            paramLabel = "PAYLOAD",
                            description = "JSON, or - for the standard input.")
                    @Nullable String payload,
            @Option(
                            names = "--id",
                            paramLabel = "SIGNAL_ID",
                            description = "The id of the signal, under which it counts only once.")
                    @Nullable String signalId,
            @Mixin PayloadSource source) {
        Row reply =
                post(
                        id,
                        "signal",
                        Row.of(
                                "signal",
                                signal,
                                "signalId",
                                signalId,
                                "payload",
                                source.jsonIfGiven(terminal, payload).orElse(null)));
        terminal.result(
                reply,
                reply.text("delivered").equals("true")
                        ? "Sent " + signal + " to " + id + "."
                        : "Kept "
                                + signal
                                + " for "
                                + id
                                + ", which does not exist yet or cannot take it now.");
    }

    @Command(description = "Runs pending retries now.")
    void retry(@Mixin WorkflowChoice choice) {
        String chosen = choice.text();
        if (choice.kind == null) {
            terminal.result(post(chosen, "retry", Row.of()), "Retrying " + chosen + ".");
        } else {
            choice.decide(rest(), terminal, Row.of("decision", "TRY_NOW"));
        }
    }

    @Command(
            description = "Changes the arguments of a step that has not ended, and ends its pause.")
    void edit(
            @Mixin WorkflowChoice choice,
            @Option(names = "--step", required = true, description = STEP) String step,
            @Option(
                            names = "--compensation",
                            description = "Concerns the call that undoes the step.")
                    boolean compensation,
            @Option(
                            names = "--args",
                            paramLabel = "JSON",
                            description = "All positional arguments, as an array.")
                    @Nullable String args,
            @Option(
                            names = "--set",
                            paramLabel = "ARG=JSON",
                            description =
                                    "Replaces or adds one argument, by its name or its position from 0.")
                    @Nullable Map<String, String> set,
            @Mixin Confirmation confirmation) {
        if (args == null && set == null) {
            throw CommandFailure.wrongUse("give the new arguments with --args or --set");
        }
        Map<String, Object> single = new LinkedHashMap<>();
        if (set != null) {
            set.forEach((key, text) -> single.put(key, json("--set " + key, text)));
        }
        Row edit =
                Row.of(
                        "decision",
                        "EDIT",
                        "step",
                        step,
                        "compensation",
                        compensation,
                        "args",
                        args == null ? null : json("--args", args),
                        "setArgs",
                        single);
        confirmation.require(
                terminal,
                "This changes the arguments of "
                        + call(step, compensation)
                        + " in "
                        + choice.text()
                        + ".");
        choice.decide(rest(), terminal, edit);
    }

    @Command(description = "Says whether a step that was tried has had its effect, and so ends it.")
    void verdict(
            @Mixin WorkflowChoice choice,
            @Option(names = "--step", required = true, description = STEP) String step,
            @Option(
                            names = "--compensation",
                            description = "Concerns the call that undoes the step.")
                    boolean compensation,
            @Option(names = "--done", description = "It has had its effect.") boolean done,
            @Option(
                            names = "--value",
                            paramLabel = "JSON",
                            description = "The value of a step that is done. Default: null.")
                    @Nullable String value,
            @Option(names = "--not-done", description = "It has had no effect.") boolean notDone,
            @Mixin LossConfirmation confirmation) {
        if (done == notDone || (notDone && value != null)) {
            throw CommandFailure.wrongUse(
                    "give either --done, perhaps with --value, or --not-done");
        }
        Row verdict =
                Row.of(
                        "decision",
                        done ? "DONE" : "NOT_DONE",
                        "step",
                        step,
                        "compensation",
                        compensation,
                        "payload",
                        value == null ? null : json("--value", value));
        String failure =
                compensation ? "the step stays done" : "the steps with a compensation are undone";
        confirmation.requireName(
                terminal,
                "This ends "
                        + call(step, compensation)
                        + " in "
                        + choice.text()
                        + (done ? " as done." : " as not done: " + failure + "."),
                step);
        choice.decide(rest(), terminal, verdict);
    }

    private static Object json(String option, String text) {
        return Payloads.json(Payloads.parseJson(option, text));
    }

    private static String call(String step, boolean compensation) {
        return (compensation ? "the compensation of " : "") + step;
    }

    @Command(description = "Goes on without a step that waits, or gives up its compensation.")
    void skip(
            @Parameters(index = "0", paramLabel = "ID") String id,
            @Parameters(index = "1", paramLabel = "STEP", description = STEP) String step,
            @Mixin LossConfirmation confirmation) {
        Optional<Boolean> compensating = isCompensating(id);
        String givesUp =
                "gives up undoing "
                        + step
                        + ": whatever it has done stays, and the workflow ends as failed.";
        String goesOn =
                "goes on without "
                        + step
                        + ": it counts as succeeded with the value null, and is never undone.";
        confirmation.requireName(
                terminal,
                "This "
                        + compensating
                                .map(undoing -> undoing ? givesUp : goesOn)
                                .orElse(goesOn + " If the workflow compensates, it " + givesUp),
                step);
        Row skip = Row.of("command", step, "compensating", compensating.orElse(null));
        terminal.result(
                post(id, "skip", skip), "Skipped " + call(step, compensating.orElse(false)) + ".");
    }

    /** Returns empty for a user who may not see the workflow, but perhaps steer it. */
    private Optional<Boolean> isCompensating(String id) {
        try {
            String state = rest().get(path("workflows", id)).text("state");
            return Optional.of(state.equals(WorkflowState.COMPENSATING.name()));
        } catch (CommandFailure e) {
            if (e.isDenial()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Command(description = "Starts no further step, and runs the compensations that are due.")
    void cancel(@Parameters(paramLabel = "ID") String id, @Mixin LossConfirmation confirmation) {
        confirmation.require(
                terminal,
                "No further step of "
                        + id
                        + " will start. Steps that have succeeded are undone if they have a compensation.");
        terminal.result(post(id, "cancel", Row.of()), "Cancelled " + id + ".");
    }

    private static @Nullable Instant time(@Nullable String text) {
        return text == null
                ? null
                : PositionText.instant(text, Clock.system(ZoneId.systemDefault()))
                        .orElseThrow(
                                () ->
                                        CommandFailure.wrongUse(
                                                "'"
                                                        + text
                                                        + "' is neither an age such as 15m nor a time such as 2026-01-31T14:00"));
    }

    private Row post(String id, String verb, Row body) {
        return rest().send("POST", path("workflows", id, verb), body);
    }
}
