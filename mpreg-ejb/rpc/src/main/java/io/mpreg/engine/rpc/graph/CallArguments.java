package io.mpreg.engine.rpc.graph;

import io.mpreg.api.Payload;
import io.mpreg.engine.gate.Gate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The arguments of a command, with all references resolved.
 *
 * @param args the positional arguments
 * @param kwargs the named arguments
 */
public record CallArguments(List<Payload> args, Map<String, Payload> kwargs) {

    /**
     * Resolves the references of a command.
     *
     * @param gate checks the resolved arguments; constant arguments were checked during planning
     */
    public static CallArguments of(CommandPlan plan, Template.Scope scope, Gate gate)
            throws Template.Unresolvable {
        List<Payload> args = new ArrayList<>(plan.args().size());
        for (Template arg : plan.args()) {
            args.add(filled(arg, scope, gate));
        }
        Map<String, Payload> kwargs = new LinkedHashMap<>();
        for (Map.Entry<String, Template> kwarg : plan.kwargs().entrySet()) {
            kwargs.put(kwarg.getKey(), filled(kwarg.getValue(), scope, gate));
        }
        return new CallArguments(args, kwargs);
    }

    /** Returns the approximate heap size in bytes. */
    public long weight() {
        long sum = 0;
        for (int i = 0; i < args.size(); i++) {
            sum += args.get(i).weight();
        }
        if (!kwargs.isEmpty()) {
            for (Payload arg : kwargs.values()) {
                sum += arg.weight();
            }
        }
        return sum;
    }

    private static Payload filled(Template arg, Template.Scope scope, Gate gate)
            throws Template.Unresolvable {
        if (arg instanceof Template.Constant constant) {
            return constant.payload();
        }
        Payload payload = arg.fill(new Bounded(scope, gate));
        gate.admitPayload(payload);
        return payload;
    }

    /**
     * A scope that fails as soon as an argument is too large; a few references can expand to many
     * bytes.
     */
    private static final class Bounded implements Template.Scope {
        private final Template.Scope values;
        private final Gate gate;
        private long bytes;

        Bounded(Template.Scope values, Gate gate) {
            this.values = values;
            this.gate = gate;
        }

        @Override
        public LazyJson value(String name) {
            return values.value(name);
        }

        @Override
        public void filled(long more) {
            bytes += more;
            gate.admitSize(bytes);
        }
    }
}
