package io.mpreg.api.cdi.method;

import io.mpreg.api.Payload;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.codec.mapping.ClassModel;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.codec.mapping.MappingRules;
import io.mpreg.api.codec.mapping.Property;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.workflow.Stage;
import io.mpreg.wire.rpc.FunctionSignature;
import io.mpreg.wire.rpc.JsonKind;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** The signatures of an application's functions, with which the nodes compare open workflows. */
final class DeclaredFunctions {
    private static final Set<Class<?>> INTEGERS =
            Set.of(Byte.class, Short.class, Integer.class, Long.class, BigInteger.class);

    private DeclaredFunctions() {}

    /**
     * Returns their entry among the application's definitions.
     *
     * @param rules empty for a codec of its own, which may read any JSON as any type
     */
    static String entry(List<ServedMethod> methods, Optional<MappingRules> rules) {
        return FunctionSignature.entry(
                methods.stream()
                        .filter(FunctionMethod.class::isInstance)
                        .map(method -> describe((FunctionMethod) method, rules))
                        .sorted(
                                Comparator.comparing(FunctionSignature::function)
                                        .thenComparing(FunctionSignature::version))
                        .toList());
    }

    /** Returns the entries of the functions that have no private version. */
    static Stream<String> exports(List<ServedMethod> methods, Edition edition) {
        Map<String, Boolean> open = new TreeMap<>();
        for (ServedMethod method : methods) {
            if (method instanceof FunctionMethod function) {
                open.merge(
                        function.annotation().value(),
                        function.exported() || !edition.has(EditionOption.PRIVATE_FUNCTIONS),
                        Boolean::logicalAnd);
            }
        }
        return open.keySet().stream().filter(open::get).map(FunctionSignature::export);
    }

    private static FunctionSignature describe(FunctionMethod method, Optional<MappingRules> rules) {
        try {
            return signature(method, rules);
        } catch (RuntimeException unmappable) {
            // A type with a broken adapter fails the calls that use it, and not the deployment.
            return signature(method, Optional.empty());
        }
    }

    private static FunctionSignature signature(
            FunctionMethod method, Optional<MappingRules> rules) {
        Type result = awaited(method.signature().method().getGenericReturnType());
        return new FunctionSignature(
                method.annotation().value(),
                method.annotation().version(),
                method.signature().payloads().stream().map(one -> parameter(one, rules)).toList(),
                method.signature().takesAll(),
                rules.map(known -> result(result, known)),
                rules.map(known -> fields(result, known)).orElse(List.of()));
    }

    private static Type awaited(Type declared) {
        Class<?> raw = MethodSignature.erased(declared);
        return CompletionStage.class.isAssignableFrom(raw) || Future.class.isAssignableFrom(raw)
                ? awaited(MethodSignature.argument(declared))
                : declared;
    }

    private static List<FunctionSignature.Parameter> fields(Type declared, MappingRules rules) {
        if (result(declared, rules) != JsonKind.OBJECT) {
            return List.of();
        }
        ClassModel model = rules.model(MethodSignature.erased(declared));
        if (!model.subtypes().cases().isEmpty() || !model.subtypes().tags().isEmpty()) {
            return List.of();
        }
        Map<String, FunctionSignature.Parameter> fields = new TreeMap<>();
        model.written()
                .forEach(
                        one ->
                                fields.put(
                                        one.name(),
                                        new FunctionSignature.Parameter(
                                                one.name(), JsonKind.ANY, true)));
        model.read()
                .forEach(
                        one ->
                                fields.computeIfPresent(
                                        one.name(), (name, written) -> field(one, rules)));
        return List.copyOf(fields.values());
    }

    /* A primitive that is left out would be read as 0. */
    private static FunctionSignature.Parameter field(Property read, MappingRules rules) {
        return new FunctionSignature.Parameter(
                read.name(),
                read.style().converters().of(read.type()) == null
                        ? kind(read.type(), rules)
                        : JsonKind.ANY,
                !GenericTypes.raw(read.type()).isPrimitive());
    }

    private static JsonKind result(Type declared, MappingRules rules) {
        Class<?> raw = MethodSignature.erased(declared);
        Type type = GenericTypes.canonical(declared);
        if (raw == void.class
                || raw == Void.class
                || raw == Payload.class
                || raw == Stage.class
                || rules.converter(type, true) != null) {
            return JsonKind.ANY;
        }
        return raw == String.class ? JsonKind.TEXT : kind(type, rules);
    }

    private static FunctionSignature.Parameter parameter(
            MethodSignature.PayloadParameter one, Optional<MappingRules> rules) {
        return new FunctionSignature.Parameter(
                one.name(),
                rules.map(known -> kind(GenericTypes.canonical(one.type()), known))
                        .orElse(JsonKind.ANY),
                MethodSignature.erased(one.type()) == Optional.class);
    }

    private static JsonKind kind(Type type, MappingRules rules) {
        if (rules.converter(type, false) != null) {
            return JsonKind.ANY;
        }
        Class<?> boxed = MethodType.methodType(GenericTypes.raw(type)).wrap().returnType();
        ClassModel model = rules.model(boxed);
        return switch (model.kind()) {
            case OBJECT -> model.creator() != null ? JsonKind.OBJECT : JsonKind.ANY;
            case COLLECTION -> JsonKind.LIST;
            case SCALAR -> scalar(boxed);
            default -> JsonKind.ANY;
        };
    }

    private static JsonKind scalar(Class<?> boxed) {
        if (Number.class.isAssignableFrom(boxed)) {
            return INTEGERS.contains(boxed) ? JsonKind.INTEGER : JsonKind.NUMBER;
        }
        return boxed == Boolean.class ? JsonKind.BOOLEAN : JsonKind.ANY;
    }
}
