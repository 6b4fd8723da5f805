package io.mpreg.wire.rpc;

import io.mpreg.api.MpregRpcException;
import io.mpreg.wire.Fields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A provider's answer in place of a value: the {@code error} of {@code rpc.return}.
 *
 * @param types the type, followed by the types that include it; empty if it has none. Those beyond
 *     the bounds are dropped or cut
 */
public record FunctionFailure(Kind kind, String message, List<String> types) {

    /** The most types of one failure. */
    public static final int MAX_TYPES = 16;

    /** The most characters of a type. */
    public static final int MAX_TYPE_LENGTH = 256;

    /** The reason for which there is no value. */
    public enum Kind {
        /** The function or its provider has failed. */
        FAULT,
        /** The function has refused the call for a business reason. */
        REFUSAL,
        /** The function has returned, but its value cannot be encoded or is too large. */
        UNSENDABLE
    }

    public FunctionFailure {
        types = bounded(types);
    }

    /**
     * Returns the types within the bounds. That of an unsendable value is dropped, because a
     * function that passes on the type of a nested call has not returned.
     */
    public static List<String> bounded(List<String> types) {
        return types.stream()
                .filter(type -> !type.isEmpty() && !type.equals(MpregRpcException.UNSENDABLE_VALUE))
                .map(FunctionFailure::cut)
                .distinct()
                .limit(MAX_TYPES)
                .toList();
    }

    /**
     * Returns whether one of some types has a name, with or without its package and outer class.
     */
    public static boolean includes(List<String> types, String type) {
        return types.stream()
                .anyMatch(
                        name ->
                                name.equals(type)
                                        || name.replace('$', '.').equals(type)
                                        || name.replace('$', '.').endsWith("." + type));
    }

    private static String cut(String type) {
        return type.codePointCount(0, type.length()) <= MAX_TYPE_LENGTH
                ? type
                : type.substring(0, type.offsetByCodePoints(0, MAX_TYPE_LENGTH));
    }

    /** Creates a fault of one type. */
    public static FunctionFailure fault(String message, String type) {
        return new FunctionFailure(Kind.FAULT, message, List.of(type));
    }

    /** Creates the answer of a function whose value cannot be passed on. */
    public static FunctionFailure unsendable(String message) {
        return new FunctionFailure(Kind.UNSENDABLE, message, List.of());
    }

    /** Returns the most specific type; empty if there is none. */
    public String type() {
        return types.isEmpty() ? "" : types.get(0);
    }

    /** Returns the types that include {@link #type}. */
    public List<String> supertypes() {
        return types.stream().skip(1).toList();
    }

    /** Writes the failure. */
    public Map<String, Object> json() {
        Map<String, Object> error = new LinkedHashMap<>();
        error.put("message", message);
        if (!types.isEmpty()) {
            error.put("type", type());
        }
        if (types.size() > 1) {
            error.put("supertypes", supertypes());
        }
        if (kind != Kind.FAULT) {
            error.put(kind == Kind.REFUSAL ? "refusal" : "unsendable", true);
        }
        return error;
    }

    /** Reads a failure. */
    public static FunctionFailure read(Fields error) {
        return of(
                error.text("message", "the function gives no reason"),
                error.text("type", ""),
                error.texts("supertypes"),
                error.flag("refusal"),
                error.flag("unsendable"));
    }

    /** Creates a failure from its fields in the protocol. */
    public static FunctionFailure of(
            String message,
            String type,
            List<String> supertypes,
            boolean refusal,
            boolean unsendable) {
        return unsendable
                ? unsendable(message)
                : new FunctionFailure(
                        refusal ? Kind.REFUSAL : Kind.FAULT,
                        message,
                        Stream.concat(Stream.of(type), supertypes.stream()).toList());
    }
}
