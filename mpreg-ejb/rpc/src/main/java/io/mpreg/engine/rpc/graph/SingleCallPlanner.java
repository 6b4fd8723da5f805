package io.mpreg.engine.rpc.graph;

import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Command;
import io.mpreg.engine.gate.ClientContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The planner of requests with one command. It caches the requirements of functions that are called
 * by name alone.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class SingleCallPlanner {

    private static final int MAX_CACHED = 1_000;

    private final Map<String, CommandPlan.Requirements> cache = new ConcurrentHashMap<>();

    /**
     * Plans the command of a single call.
     *
     * @throws io.mpreg.api.MpregRequestException if the command is invalid
     */
    public CommandPlan plan(Command command) {
        GraphBuilder.check(command);
        return new CommandPlan(
                0,
                command,
                requirements(command),
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                0);
    }

    private CommandPlan.Requirements requirements(Command command) {
        boolean plain =
                command.version().isEmpty()
                        && command.resources().isEmpty()
                        && command.functionId().isEmpty()
                        && command.targetCluster().isEmpty();
        if (!plain) {
            return GraphBuilder.requirements(command);
        }
        CommandPlan.Requirements known = cache.get(command.function());
        if (known == null) {
            known = GraphBuilder.requirements(command);
            if (cache.size() < MAX_CACHED) {
                cache.put(command.function(), known);
            }
        }
        return known;
    }

    /** Encodes a command's arguments; empty if they contain references. */
    public static Optional<CallArguments> arguments(Command command, ClientContext caller) {
        TemplateParser templates = new TemplateParser(caller, (place, event) -> "");
        List<Payload> args = new ArrayList<>(command.args().size());
        for (int i = 0; i < command.args().size(); i++) {
            Payload value = value(templates, caller, command, i, null, command.args().get(i));
            if (value == null) {
                return Optional.empty();
            }
            args.add(value);
        }
        if (command.kwargs().isEmpty()) {
            return Optional.of(new CallArguments(args, Map.of()));
        }
        Map<String, Payload> kwargs = new LinkedHashMap<>();
        for (Map.Entry<String, @Nullable Object> arg : command.kwargs().entrySet()) {
            Payload value = value(templates, caller, command, 0, arg.getKey(), arg.getValue());
            if (value == null) {
                return Optional.empty();
            }
            kwargs.put(arg.getKey(), value);
        }
        return Optional.of(new CallArguments(args, kwargs));
    }

    /*
     * Returns null if the value contains a reference.
     */
    private static @Nullable Payload value(
            TemplateParser templates,
            ClientContext caller,
            Command command,
            int index,
            @Nullable String name,
            @Nullable Object value) {
        if (value instanceof Payload ready) {
            caller.gate().admitPayload(ready);
            return ready;
        }
        String place = name == null ? "args[" + index + "]" : "kwargs." + name;
        return templates.of(command.name(), place, value) instanceof Template.Constant constant
                ? constant.payload()
                : null;
    }
}
