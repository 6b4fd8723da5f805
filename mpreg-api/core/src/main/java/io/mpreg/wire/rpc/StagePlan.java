package io.mpreg.wire.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The value of a planning step, {@code {"commands": [...]}}, and the marks of stages in commands.
 *
 * <p>A planning step is marked by a resource. A node of 0.5.0 finds no provider with it, and so
 * cannot take a plan for an ordinary result.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class StagePlan {

    /** The resource of a planning step that continues the round. */
    public static final String THEN = "mpreg.plans.then";

    /** The resource of a planning step that begins a new round. */
    public static final String REPEAT = "mpreg.plans.repeat";

    /** The plan without steps. */
    public static final Payload END = Payload.json(Json.write(Map.of("commands", List.of())));

    private static final Pattern PREFIX = Pattern.compile("^s[0-9]+-");

    /** The size above which a plan is taken to have steps without reading it. */
    private static final int MAX_EMPTY_BYTES = 64;

    private StagePlan() {}

    public static boolean plans(Command step) {
        return step.resources().contains(THEN) || repeats(step);
    }

    public static boolean repeats(Command step) {
        return step.resources().contains(REPEAT);
    }

    /** Returns the resources that the provider of a step must have. */
    public static Set<String> providerResources(Command step) {
        return plans(step)
                ? step.resources().stream()
                        .filter(one -> !one.equals(THEN) && !one.equals(REPEAT))
                        .collect(Collectors.toUnmodifiableSet())
                : step.resources();
    }

    /** Returns the start of the names of a stage's steps. */
    public static String prefix(int stage) {
        return stage == 1 ? "" : "s" + stage + "-";
    }

    /** Returns the name of a step without the number of its stage. */
    public static String plainName(String step) {
        return PREFIX.matcher(step).replaceFirst("");
    }

    public static Payload write(List<Command> steps, ValueCodec codec) {
        Object commands = new CallWriter(codec).of(RpcRequest.of(steps)).get("commands");
        return Payload.json(Json.write(Collections.singletonMap("commands", commands)));
    }

    /** Reads the steps of a plan, or refuses it. */
    public static List<Command> read(Payload plan) {
        return request(plan, "the value of a planning step").commands();
    }

    /** Reads the request in the argument of a step that starts a child, or refuses it. */
    public static RpcRequest child(Payload argument) {
        return request(argument, "a child");
    }

    private static RpcRequest request(Payload json, String subject) {
        String reason = "it lacks the list 'commands'";
        try {
            if (json.isJson()
                    && Json.message(json.bytes(), CallWriter.ARGUMENTS) instanceof Map<?, ?> object
                    && object.get("commands") instanceof List) {
                return CallReader.request(new Fields(object, Fields.Source.CLIENT));
            }
        } catch (JsonException | MpregException e) {
            reason = String.valueOf(e.getMessage());
        }
        throw MpregException.of(
                ErrorCode.BAD_GRAPH,
                subject + " cannot be read as steps: " + reason,
                Map.of("command", "", "path", "commands"));
    }

    /** Returns the refusal of a plan with more steps than its round has room for. */
    public static MpregException tooLong(int room) {
        return MpregException.of(
                ErrorCode.BAD_GRAPH,
                "the plan has more than the "
                        + room
                        + " steps that are left in its round (mpreg.rpc.max-commands); plan a part of the work, and go on with repeat",
                Map.of("command", "", "path", "commands", "limit", room));
    }

    /** Returns whether a value is a plan without steps. */
    public static boolean isEnd(Payload value) {
        try {
            return value.size() <= MAX_EMPTY_BYTES && read(value).isEmpty();
        } catch (MpregException noPlan) {
            return false;
        }
    }
}
