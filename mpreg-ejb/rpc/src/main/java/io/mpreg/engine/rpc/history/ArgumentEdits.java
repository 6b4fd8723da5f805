package io.mpreg.engine.rpc.history;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Template;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawPaths;
import io.mpreg.wire.rpc.EncodedDecision;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * All changes that operators have made to the arguments of one call. The other arguments keep their
 * references, so a step can be edited before its predecessors have ended. The names of the
 * components are part of the stored format.
 *
 * @param count the number of positional arguments
 * @param values the new arguments by name, or by position from 0
 */
public record ArgumentEdits(int count, Map<String, Payload> values) {
    private static final Form<ArgumentEdits> FORM = Form.of(ArgumentEdits.class);
    private static final RawPaths RAW = RawPaths.of("values.*");
    private static final Pattern NUMBER = Pattern.compile("-?\\d*");
    private static final Pattern POSITION = Pattern.compile("0|[1-9]\\d{0,8}");

    static ArgumentEdits decode(Payload stored) {
        return FORM.read(Fields.of(Json.message(stored.bytes(), RAW)));
    }

    public Payload encode() {
        return Payload.json(FORM.toBytes(this));
    }

    /** Adds an edit, and refuses one that would leave a gap among the positions. */
    public ArgumentEdits and(EncodedDecision edit) {
        Map<String, Payload> all = new LinkedHashMap<>(values);
        if (edit.args().isPresent()) {
            all.keySet().removeIf(ArgumentEdits::isNumber);
            List<Payload> args = edit.args().get();
            for (int i = 0; i < args.size(); i++) {
                all.put(Integer.toString(i), args.get(i));
            }
        }
        all.putAll(edit.setArgs());
        int size = edit.args().map(List::size).orElse(count);
        while (all.containsKey(Integer.toString(size))) {
            size++;
        }
        for (String key : edit.setArgs().keySet()) {
            if (isNumber(key)
                    && (!POSITION.matcher(key).matches() || Integer.parseInt(key) >= size)) {
                throw MpregRequestException.field(
                        "setArgs",
                        "'"
                                + Fields.shortened(key)
                                + "' is neither a name nor a position from 0 to "
                                + size);
            }
        }
        return new ArgumentEdits(size, all);
    }

    private static boolean isNumber(String key) {
        return NUMBER.matcher(key).matches();
    }

    /** Returns a call, as it was submitted, with these changes. */
    public CommandPlan applyTo(CommandPlan plan) {
        List<Template> args = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Payload value = values.get(Integer.toString(i));
            args.add(value == null ? plan.args().get(i) : new Template.Constant(value));
        }
        Map<String, Template> kwargs = new LinkedHashMap<>(plan.kwargs());
        values.forEach(
                (key, value) -> {
                    if (!isNumber(key)) {
                        kwargs.put(key, new Template.Constant(value));
                    }
                });
        return new CommandPlan(
                plan.index(),
                plan.command(),
                plan.requirements(),
                args,
                kwargs,
                plan.dependencies(),
                plan.events(),
                plan.dependants(),
                plan.level(),
                plan.conditions());
    }
}
