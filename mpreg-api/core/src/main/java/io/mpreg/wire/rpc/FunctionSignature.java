package io.mpreg.wire.rpc;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.name.Version;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The arguments that an application's method takes as a function, and its result.
 *
 * @param anyNames whether it also takes any named arguments, as one map
 * @param resultFields the fields of the object that it returns; empty if they are not known
 */
public record FunctionSignature(
        String function,
        String version,
        List<Parameter> parameters,
        boolean anyNames,
        Optional<JsonKind> result,
        List<Parameter> resultFields) {
    private static final String ENTRY = "functions ";

    /**
     * The length from which an entry leaves out the fields of results, to stay within the
     * registry's limit.
     */
    private static final int DETAILED_LENGTH = 128 << 10;

    private static final Form<All> FORM = Form.builder(All.class).required("signatures").build();

    /** A parameter that takes an argument, or a field of the result. */
    public record Parameter(String name, JsonKind json, boolean optional) {}

    private record All(List<FunctionSignature> signatures) {}

    /** Returns the entry of an application's definitions that has all its functions. */
    public static String entry(List<FunctionSignature> all) {
        String detailed = text(all);
        return detailed.length() <= DETAILED_LENGTH
                ? detailed
                : text(all.stream().map(FunctionSignature::withoutFields).toList());
    }

    private FunctionSignature withoutFields() {
        return new FunctionSignature(function, version, parameters, anyNames, result, List.of());
    }

    private static String text(List<FunctionSignature> all) {
        return ENTRY + new String(FORM.toBytes(new All(all)), StandardCharsets.UTF_8);
    }

    /** Returns the entry of an application's definitions that opens a function to other callers. */
    public static String export(String function) {
        return "export " + function;
    }

    public static boolean isEntry(String definition) {
        return definition.startsWith(ENTRY);
    }

    /** Reads an {@link #entry}, or refuses it. */
    public static List<FunctionSignature> ofEntry(String entry) {
        try {
            List<FunctionSignature> all =
                    FORM.fromBytes(entry.substring(ENTRY.length()).getBytes(StandardCharsets.UTF_8))
                            .signatures;
            all.forEach(one -> Version.parse("version", one.version));
            return all;
        } catch (JsonException | MpregException e) {
            throw MpregRequestException.field(
                    "definitions",
                    "'functions' must be followed by a JSON object with signatures: "
                            + e.getMessage());
        }
    }

    public List<String> names() {
        return parameters.stream().map(Parameter::name).toList();
    }

    /** Returns why the method is sure to refuse a call; empty if it may take it. */
    public Optional<String> misfit(List<JsonKind> args, Map<String, JsonKind> kwargs) {
        if (anyNames && args.isEmpty()) {
            return Optional.empty();
        }
        if (args.size() > parameters.size()) {
            return reason("takes " + names() + ", but the step has " + args.size() + " arguments");
        }
        for (int i = 0; i < parameters.size(); i++) {
            Parameter wanted = parameters.get(i);
            JsonKind given = i < args.size() ? args.get(i) : kwargs.get(wanted.name);
            if (given == null && !wanted.optional) {
                return reason("takes " + names() + ", but the step lacks '" + wanted.name + "'");
            }
            if (given != null && !wanted.json.admits(given)) {
                return reason(
                        "takes "
                                + wanted.json.noun
                                + " as '"
                                + wanted.name
                                + "', but the step has "
                                + given.noun);
            }
        }
        return kwargs.keySet().stream()
                .filter(name -> names().indexOf(name) < args.size())
                .sorted()
                .findFirst()
                .flatMap(
                        name ->
                                reason(
                                        "takes "
                                                + names()
                                                + ", but the step also has '"
                                                + name
                                                + "'"));
    }

    /** Returns why the method cannot have returned a value; empty if it may have. */
    public Optional<String> resultMisfit(Payload value) {
        JsonKind given = JsonKind.of(value);
        JsonKind wanted = result.orElse(JsonKind.ANY);
        if (!wanted.admits(given) && !(wanted == JsonKind.TEXT && value.bytes()[0] == '"')) {
            return reason("returns " + wanted.noun + ", but the value is " + given.noun);
        }
        return given == JsonKind.OBJECT
                        && !resultFields.isEmpty()
                        && Json.parse(value.bytes()) instanceof Map<?, ?> object
                ? fieldsMisfit(object)
                : Optional.empty();
    }

    private Optional<String> fieldsMisfit(Map<?, ?> value) {
        List<String> names = resultFields.stream().map(Parameter::name).toList();
        for (Object name : value.keySet()) {
            if (!names.contains(name)) {
                return reason("returns the fields " + names + ", but the value has '" + name + "'");
            }
        }
        for (Parameter wanted : resultFields) {
            Object field = value.get(wanted.name);
            if (field == null && !wanted.optional) {
                return reason(
                        "returns the fields "
                                + names
                                + ", but the value lacks '"
                                + wanted.name
                                + "'");
            }
            JsonKind given = JsonKind.of(Payload.json(Json.write(field)));
            if (!wanted.json.admits(given)) {
                return reason(
                        "returns %s as '%s', but the value has %s"
                                .formatted(wanted.json.noun, wanted.name, given.noun));
            }
        }
        return Optional.empty();
    }

    private Optional<String> reason(String predicate) {
        return Optional.of("function '" + function + "' " + predicate);
    }
}
