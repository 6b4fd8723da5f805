package io.mpreg.wire.form;

import io.mpreg.wire.Fields;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The exceptions in the form of a record. Without one, a component is a field of its own name, with
 * {@code Ms} appended for a duration. An empty optional is omitted, and a nested record is an
 * object. Components are read and written in their order.
 *
 * <p>Each method throws {@link IllegalArgumentException} for an unknown component. Not thread-safe.
 *
 * @param <T> the record
 */
public final class FormBuilder<T extends Record> {

    private final Class<T> record;
    private final Map<String, Draft> drafts = new LinkedHashMap<>();
    private final Map<String, Function<T, @Nullable Object>> extras = new LinkedHashMap<>();
    private DerivedTypes types;
    private List<String> order = List.of();

    /** The exceptions of one component. */
    private static final class Draft {
        final RecordComponent component;
        @Nullable String name;
        @Nullable FieldType<?> type;
        @Nullable Form<?> inline;
        @Nullable Object preset;
        UnaryOperator<DerivedTypes> bound = types -> types;
        boolean required;
        boolean omitsPreset;
        boolean nullable;
        boolean sorted;

        Draft(RecordComponent component) {
            this.component = component;
        }
    }

    FormBuilder(Class<T> type) {
        this(type, new DerivedTypes());
    }

    FormBuilder(Class<T> type, DerivedTypes types) {
        this.record = type;
        this.types = types;
        for (RecordComponent component : type.getRecordComponents()) {
            drafts.put(component.getName(), new Draft(component));
        }
    }

    /** Names the field of a component. The name {@code a.b} puts it into the object {@code a}. */
    public FormBuilder<T> rename(String component, String name) {
        draft(component).name = name;
        return this;
    }

    /**
     * Sets the type of a class wherever it occurs: in optionals, collections and nested records.
     */
    public <V> FormBuilder<T> with(Class<V> type, FieldType<V> mapping) {
        types = types.with(type, mapping);
        return this;
    }

    /** Sets the type of one component. */
    public FormBuilder<T> as(String component, FieldType<?> mapping) {
        draft(component).type = mapping;
        return this;
    }

    /** Puts the fields of a component's form into this object. */
    public FormBuilder<T> inline(String component, Form<?> form) {
        draft(component).inline = form;
        return this;
    }

    /** Keeps a component off the wire, and reads it as a constant. */
    public FormBuilder<T> constant(String component, Object value) {
        return preset(component, value)
                .inline(component, Form.byHand(List.of(), in -> value, (any, out) -> {}));
    }

    /** Sets the lower bound of a whole number in requests. */
    public FormBuilder<T> atLeast(String component, int least) {
        draft(component).bound =
                all ->
                        all.with(Integer.class, FieldTypes.integerFrom(least))
                                .with(Long.class, FieldTypes.wholeFrom(least));
        return this;
    }

    /** Sets the value of a component whose field is absent. */
    public FormBuilder<T> preset(String component, Object value) {
        Draft draft = draft(component);
        if (!DerivedTypes.boxed(draft.component.getType()).isInstance(value)) {
            throw wrong("'" + value + "' is no value of " + component);
        }
        draft.preset = value;
        return this;
    }

    /** Refuses an object without these fields, even if their types have an empty value. */
    public FormBuilder<T> required(String... components) {
        each(components).forEach(draft -> draft.required = true);
        return this;
    }

    /** Omits these fields if they have their preset, or else the empty value of their type. */
    public FormBuilder<T> omitPreset(String... components) {
        each(components).forEach(draft -> draft.omitsPreset = true);
        return this;
    }

    /** Writes null for these optionals if they are empty. */
    public FormBuilder<T> nullable(String... components) {
        each(components).forEach(draft -> draft.nullable = true);
        return this;
    }

    /** Writes these maps in the order of their keys. */
    public FormBuilder<T> sorted(String... components) {
        each(components).forEach(draft -> draft.sorted = true);
        return this;
    }

    /** Adds a field that is only written, unless its JSON value is null. */
    public FormBuilder<T> extra(String name, Function<T, @Nullable Object> json) {
        extras.put(name, json);
        return this;
    }

    /** Writes these fields first. They are named as on the wire, and separated by spaces. */
    public FormBuilder<T> order(String names) {
        order = List.of(names.split(" "));
        return this;
    }

    /**
     * Returns the form.
     *
     * @throws IllegalArgumentException if the type of a component has no mapping, or if the names
     *     of the fields are wrong
     */
    public Form<T> build() {
        List<Form<Object>> parts = drafts.values().stream().map(this::part).toList();
        List<String> names = new ArrayList<>();
        parts.forEach(part -> names.addAll(part.names()));
        names.addAll(extras.keySet());
        if (names.stream().distinct().count() < names.size() || !names.containsAll(order)) {
            throw wrong("the fields " + names + " repeat a name, or lack one of " + order);
        }
        List<String> written = outermost(Stream.concat(order.stream(), names.stream()));
        return new RecordForm<>(
                record, parts, extras, written, !written.equals(outermost(names.stream())));
    }

    private static List<String> outermost(Stream<String> paths) {
        return paths.map(path -> path.split("\\.", 2)[0]).distinct().toList();
    }

    @SuppressWarnings("unchecked") // the record's constructor checks the values
    private Form<Object> part(Draft draft) {
        if (draft.inline != null) {
            return (Form<Object>) draft.inline;
        }
        FieldType<Object> type =
                (FieldType<Object>) (draft.type == null ? derived(draft) : draft.type);
        if (draft.omitsPreset) {
            Object preset = draft.preset == null ? empty(type) : draft.preset;
            type = omitting(type.orElse(preset), preset);
        } else if (draft.preset != null) {
            type = type.orElse(draft.preset);
        }
        if (draft.sorted) {
            type = type.convert(read -> read, map -> new TreeMap<>((Map<?, ?>) map));
        }
        String unit = types.isMillis(draft.component.getGenericType()) ? "Ms" : "";
        String name = Objects.requireNonNullElse(draft.name, draft.component.getName() + unit);
        return field(name, draft.required ? type.required() : type, draft.nullable);
    }

    private FieldType<?> derived(Draft draft) {
        try {
            return draft.bound.apply(types).of(draft.component.getGenericType());
        } catch (IllegalArgumentException e) {
            throw wrong(draft.component.getName() + ": " + e.getMessage());
        }
    }

    /* All readers share a preset, so it must be immutable. */
    private static Object empty(FieldType<Object> type) {
        Object value = type.read(Fields.of(null), "");
        return Stream.of(List.of(), Set.of(), Map.of())
                .filter(value::equals)
                .findAny()
                .orElse(value);
    }

    private static FieldType<Object> omitting(FieldType<Object> type, Object preset) {
        return FieldType.of(type::read, value -> value.equals(preset) ? null : type.json(value));
    }

    @SuppressWarnings("unchecked") // only this method writes the enclosing object
    private static Form<Object> field(String path, FieldType<Object> type, boolean nullable) {
        int dot = path.indexOf('.');
        String name = path.substring(dot + 1);
        String group = dot < 0 ? null : path.substring(0, dot);
        return Form.byHand(
                List.of(path),
                in -> type.read(group == null ? in : in.object(group), name),
                (value, out) -> {
                    Object json = type.json(value);
                    if (json == null && !nullable) {
                        return;
                    }
                    Object target =
                            group == null
                                    ? out
                                    : out.computeIfAbsent(group, any -> new LinkedHashMap<>());
                    ((Map<String, @Nullable Object>) target).put(name, json);
                });
    }

    private Stream<Draft> each(String... components) {
        return Stream.of(components).map(this::draft);
    }

    private Draft draft(String component) {
        Draft draft = drafts.get(component);
        if (draft == null) {
            throw wrong("'" + component + "' is not one of " + drafts.keySet());
        }
        return draft;
    }

    private IllegalArgumentException wrong(String reason) {
        return new IllegalArgumentException("the form of " + record.getName() + ": " + reason);
    }
}
