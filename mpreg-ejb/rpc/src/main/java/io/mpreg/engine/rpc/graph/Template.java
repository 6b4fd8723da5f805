package io.mpreg.engine.rpc.graph;

import io.mpreg.api.Payload;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** An argument whose references are not yet resolved. */
public sealed interface Template {

    /** The values that references can name. */
    interface Scope {
        LazyJson value(String name);

        /** Accounts for the size of one resolved reference, before the next is resolved. */
        default void filled(long bytes) {}
    }

    /** A reference to a path that the value does not have. */
    final class Unresolvable extends Exception {
        private static final long serialVersionUID = 1L;

        Unresolvable(String message) {
            super(message, null, false, false);
        }
    }

    /** Returns the argument with all references resolved. */
    Payload fill(Scope scope) throws Unresolvable;

    /** Returns the resolved argument as a part of a larger tree. */
    default Object leaf(Scope scope) throws Unresolvable {
        return Payloads.toFrame(fill(scope));
    }

    /** Returns its text, if it is a constant JSON string. */
    default Optional<String> text() {
        return this instanceof Constant(Payload payload)
                        && payload.isJson()
                        && Json.parse(payload.bytes()) instanceof String text
                ? Optional.of(text)
                : Optional.empty();
    }

    /** Returns the approximate heap size of the constant parts in bytes. */
    long weight();

    /** Passes each reference to the sink. */
    void references(Consumer<Reference> sink);

    /** A value without references. */
    record Constant(Payload payload) implements Template {

        @Override
        public long weight() {
            return payload.weight();
        }

        @Override
        public Payload fill(Scope scope) {
            return payload;
        }

        @Override
        public void references(Consumer<Reference> sink) {}
    }

    /**
     * A reference to the value of another command or of an event.
     *
     * @param name the command or event
     * @param path the path within its value
     * @param place the position of this reference in the arguments
     */
    record Reference(String name, ValuePath path, String place) implements Template {

        @Override
        public long weight() {
            return 0;
        }

        @Override
        public Payload fill(Scope scope) throws Unresolvable {
            try {
                Payload value = scope.value(name).at(path);
                scope.filled(value.size());
                return value;
            } catch (ValuePath.Missing e) {
                throw new Unresolvable(
                        place
                                + " refers to '"
                                + path
                                + "' in the value of '"
                                + name
                                + "', but "
                                + e.getMessage());
            }
        }

        @Override
        public void references(Consumer<Reference> sink) {
            sink.accept(this);
        }
    }

    /** A list that contains references. */
    record Items(List<Template> items) implements Template {

        @Override
        public long weight() {
            return items.stream().mapToLong(Template::weight).sum();
        }

        @Override
        public Payload fill(Scope scope) throws Unresolvable {
            return PayloadTrees.payload(leaf(scope));
        }

        @Override
        public Object leaf(Scope scope) throws Unresolvable {
            List<Object> filled = new ArrayList<>(items.size());
            for (Template item : items) {
                filled.add(item.leaf(scope));
            }
            return filled;
        }

        @Override
        public void references(Consumer<Reference> sink) {
            items.forEach(item -> item.references(sink));
        }
    }

    /** An object that contains references. */
    record Fields(Map<String, Template> fields) implements Template {

        @Override
        public long weight() {
            return fields.values().stream().mapToLong(Template::weight).sum();
        }

        @Override
        public Payload fill(Scope scope) throws Unresolvable {
            return PayloadTrees.payload(leaf(scope));
        }

        @Override
        public Object leaf(Scope scope) throws Unresolvable {
            Map<String, Object> filled = new LinkedHashMap<>();
            for (Map.Entry<String, Template> field : fields.entrySet()) {
                filled.put(field.getKey(), field.getValue().leaf(scope));
            }
            return filled;
        }

        @Override
        public void references(Consumer<Reference> sink) {
            fields.values().forEach(field -> field.references(sink));
        }
    }
}
