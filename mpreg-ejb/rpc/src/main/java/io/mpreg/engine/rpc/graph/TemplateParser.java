package io.mpreg.engine.rpc.graph;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.spi.Literal;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.JsonPart;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.rpc.RefForm;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parser that turns a caller's arguments (Java values, JSON trees or payloads) into templates.
 * It finds references at any depth.
 */
final class TemplateParser {

    private static final String LITERAL = "$lit";

    private final ClientContext caller;
    private final Events events;
    private final boolean absentIsNull;

    /** The number of {@code $lit} quotes that were removed so far. */
    private int unquoted;

    /** The source of names for events that arguments refer to. */
    @FunctionalInterface
    interface Events {

        /**
         * Returns the name of an event within its command.
         *
         * @param place the position of the reference in the command
         */
        String name(String place, Ref event);
    }

    TemplateParser(ClientContext caller, Events events) {
        this(caller, false, events);
    }

    TemplateParser(ClientContext caller, boolean absentIsNull, Events events) {
        this.absentIsNull = absentIsNull;
        this.caller = caller;
        this.events = events;
    }

    /**
     * Parses one argument.
     *
     * @param command the command's name, for error messages
     * @param place the position in the command, such as {@code args[0]}
     */
    Template of(String command, String place, @Nullable Object value) {
        Template template = template(command, place, value, 0);
        if (template instanceof Template.Constant constant) {
            caller.gate().admitPayload(constant.payload());
        }
        return template;
    }

    private Template template(String command, String place, @Nullable Object value, int depth) {
        if (depth > Json.MAX_DEPTH) {
            throw MpregRequestException.field(
                    place, "in command '" + command + "' is nested too deeply");
        }
        if (isPlain(value)) {
            return new Template.Constant(PayloadTrees.payload(value));
        }
        if (value instanceof Ref ref) {
            return reference(command, place, ref);
        }
        if (value instanceof RawJson raw) {
            return json(command, place, raw.utf8(), depth);
        }
        if (value instanceof JsonPart part) {
            return part(command, place, part, depth);
        }
        if (value instanceof Literal literal) {
            return new Template.Constant(literal.encode(caller.codec()));
        }
        if (value instanceof Value carried) {
            return new Template.Constant(carried.payload());
        }
        if (value instanceof Payload payload) {
            return new Template.Constant(payload);
        }
        if (value instanceof Map<?, ?> map
                && map.keySet().stream().allMatch(String.class::isInstance)) {
            // To 0.2.0, a program's map with these fields was data. A stored reference comes as
            // JSON.
            if (!caller.codec().edition().has(EditionOption.TYPED_REFERENCES)
                    && map.containsKey(RefForm.EVENT)
                    && (map.containsKey(RefForm.TYPE) || map.containsKey(RefForm.TIMEOUT))) {
                return new Template.Constant(caller.encode(map));
            }
            return object(command, place, map, depth);
        }
        if (value instanceof Collection<?> items) {
            return list(command, place, items, depth);
        }
        if (value instanceof Object[] array) {
            return list(command, place, Arrays.asList(array), depth);
        }
        Payload encoded = caller.encode(value);
        return encoded.isJson()
                ? json(command, place, encoded.bytes(), depth)
                : new Template.Constant(encoded);
    }

    private static boolean isPlain(@Nullable Object value) {
        return value == null
                || value instanceof String
                || value instanceof Boolean
                || value instanceof Integer
                || value instanceof Long
                || value instanceof Double
                || value instanceof BigDecimal
                || value instanceof BigInteger
                || value instanceof Short
                || value instanceof Byte
                || value instanceof Float;
    }

    private Template json(String command, String place, byte[] utf8, int depth) {
        if (!Payloads.mayHaveSpecialField(utf8)) {
            return new Template.Constant(Payload.json(utf8));
        }
        try {
            return part(command, place, JsonPart.of(utf8), depth);
        } catch (JsonException e) {
            throw MpregException.of(
                    ErrorCode.BAD_REQUEST,
                    place + " of command '" + command + "': " + e.getMessage(),
                    Map.of("field", place, "reason", String.valueOf(e.getMessage())),
                    e);
        }
    }

    /* Only an object or array with a reference or a quote inside is written anew. */
    private Template part(String command, String place, JsonPart part, int depth) {
        if (!part.isScalar()) {
            int before = unquoted;
            Template template = template(command, place, JsonPart.open(part), depth);
            if (!(template instanceof Template.Constant) || unquoted != before) {
                return template;
            }
        }
        return new Template.Constant(PayloadTrees.payload(part));
    }

    private Template list(String command, String place, Collection<?> values, int depth) {
        List<Template> items = new ArrayList<>(values.size());
        boolean constant = true;
        int index = 0;
        for (Object value : values) {
            Template item = template(command, place + "[" + index++ + "]", value, depth + 1);
            constant &= item instanceof Template.Constant;
            items.add(item);
        }
        Template template = new Template.Items(items);
        return constant ? folded(template) : template;
    }

    private Template object(String command, String place, Map<?, ?> map, int depth) {
        if (map.size() == 1 && map.containsKey(LITERAL)) {
            unquoted++;
            return new Template.Constant(literal(map.get(LITERAL)));
        }
        if (map.size() == 1 && map.containsKey(RefForm.REF)) {
            Object target = JsonPart.open(map.get(RefForm.REF));
            if (target instanceof Ref ref) {
                return reference(command, place, ref);
            }
            if (!(target instanceof String path)) {
                throw GraphBuilder.badGraph(
                        command, place, "the target of a $ref must be text; quote with $lit");
            }
            return reference(command, place, path);
        }
        Ref event = EventReferences.read(place, map);
        if (event != null) {
            return event(command, place, event);
        }
        Payload binary = PayloadTrees.binary(map);
        if (binary != null) {
            return new Template.Constant(binary);
        }
        Map<String, Template> fields = new LinkedHashMap<>();
        boolean constant = true;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            String name = (String) entry.getKey();
            Template field = template(command, place + "." + name, entry.getValue(), depth + 1);
            constant &= field instanceof Template.Constant;
            fields.put(name, field);
        }
        Template template = new Template.Fields(fields);
        return constant ? folded(template) : template;
    }

    private Payload literal(@Nullable Object value) {
        if (value instanceof JsonPart part) {
            return Payload.json(part.utf8());
        }
        return value instanceof RawJson || isPlain(value)
                ? PayloadTrees.payload(value)
                : caller.encode(value);
    }

    private Template reference(String command, String place, Ref ref) {
        return ref.event().isPresent()
                ? event(command, place, ref)
                : reference(command, place, ref.path());
    }

    private Template event(String command, String place, Ref event) {
        String field = event.path();
        ValuePath path;
        try {
            path = ValuePath.ofFields(field);
        } catch (ValuePath.Malformed e) {
            throw GraphBuilder.badGraph(
                    command,
                    place,
                    "the field '" + field + "' of an event is malformed: " + e.getMessage());
        }
        return new Template.Reference(events.name(place, event), path, place);
    }

    private Template reference(String command, String place, String text) {
        int end = ValuePath.endOfField(text, 0);
        if (end == 0) {
            throw GraphBuilder.badGraph(
                    command, place, "the reference '" + text + "' names no command");
        }
        try {
            return new Template.Reference(
                    text.substring(0, end),
                    ValuePath.parse(text.substring(end)).absentIsNull(absentIsNull),
                    place);
        } catch (ValuePath.Malformed e) {
            throw GraphBuilder.badGraph(
                    command, place, "the reference '" + text + "' is malformed: " + e.getMessage());
        }
    }

    private static Template folded(Template constant) {
        try {
            return new Template.Constant(
                    constant.fill(
                            name -> {
                                throw new IllegalStateException(name);
                            }));
        } catch (Template.Unresolvable e) {
            throw new IllegalStateException("a template without references", e);
        }
    }
}
