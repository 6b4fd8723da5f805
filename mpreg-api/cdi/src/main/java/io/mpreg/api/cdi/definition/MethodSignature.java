package io.mpreg.api.cdi.definition;

import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.topic.MpregSubscribe;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The parameters of an annotated method.
 *
 * @param method the method
 * @param payloads the parameters that receive an argument or a payload
 */
public record MethodSignature(Method method, List<PayloadParameter> payloads) {

    private static final Set<Class<?>> SPECIAL =
            Set.of(RpcContext.class, Message.class, Delivery.class, MpregClient.class);

    /**
     * A parameter that receives an argument or a payload.
     *
     * @param position its position among all parameters
     * @param name its name
     * @param type the type to convert to
     * @param whole whether it receives the whole message or delivery around the converted payload
     */
    public record PayloadParameter(int position, String name, Type type, boolean whole) {}

    /**
     * Validates the parameters of a function. A parameter of type {@link RpcContext} receives the
     * invocation.
     */
    public static Optional<MethodSignature> ofFunction(
            Class<? extends Annotation> annotation, Method method, DefinitionErrors problems) {
        int before = problems.texts().size();
        checkModifiers(annotation, method, problems);
        List<PayloadParameter> payloads = new ArrayList<>();
        Parameter[] parameters = method.getParameters();
        for (int i = 0; i < parameters.length; i++) {
            Type type = parameters[i].getParameterizedType();
            if (type != RpcContext.class) {
                checkType(annotation, method, parameters[i], type, problems);
                payloads.add(new PayloadParameter(i, parameters[i].getName(), type, false));
            }
        }
        boolean named =
                payloads.isEmpty() || parameters[payloads.get(0).position()].isNamePresent();
        if (!named && !takesAll(payloads)) {
            problems.add(
                    annotation,
                    method,
                    "the names of its parameters are not in the class file, so callers cannot pass"
                            + " them by name; compile with -parameters, or take one Map");
        }
        return problems.texts().size() > before
                ? Optional.empty()
                : Optional.of(new MethodSignature(method, List.copyOf(payloads)));
    }

    /**
     * Validates the single parameter of a subscriber or consumer.
     *
     * @param envelope the parameter type that receives the whole message or delivery
     */
    public static Optional<MethodSignature> ofReceiver(
            Class<? extends Annotation> annotation,
            Class<?> envelope,
            Method method,
            DefinitionErrors problems) {
        return ofReceiver(annotation, envelope, method, UnaryOperator.identity(), problems);
    }

    /** Validates the single parameter of a consumer of batches, and describes the list's items. */
    public static Optional<MethodSignature> ofBatch(Method method, DefinitionErrors problems) {
        if (method.getParameterCount() == 1 && method.getParameterTypes()[0] != List.class) {
            problems.add(
                    MpregBatch.class,
                    method,
                    "its parameter is a "
                            + method.getParameterTypes()[0].getSimpleName()
                            + ", should be a List of payloads or of deliveries");
            return Optional.empty();
        }
        return ofReceiver(
                MpregConsumer.class, Delivery.class, method, MethodSignature::argument, problems);
    }

    /** Returns the type in which a receiver with one parameter takes each message. */
    public static Type ofEachMessage(AnnotatedMethod<?> receiver) {
        Type parameter = receiver.getJavaMember().getGenericParameterTypes()[0];
        return receiver.isAnnotationPresent(MpregBatch.class) ? argument(parameter) : parameter;
    }

    private static Optional<MethodSignature> ofReceiver(
            Class<? extends Annotation> annotation,
            Class<?> envelope,
            Method method,
            UnaryOperator<Type> ofEachMessage,
            DefinitionErrors problems) {
        int before = problems.texts().size();
        checkModifiers(annotation, method, problems);
        if (method.getParameterCount() != 1) {
            problems.add(
                    annotation,
                    method,
                    "it has "
                            + method.getParameterCount()
                            + " parameters, should have exactly one: the payload, or a "
                            + envelope.getSimpleName()
                            + " of it");
            return Optional.empty();
        }
        Parameter parameter = method.getParameters()[0];
        Type type = ofEachMessage.apply(parameter.getParameterizedType());
        boolean whole = erased(type) == envelope;
        Type inner = whole ? argument(type) : type;
        checkType(annotation, method, parameter, inner, problems);
        return problems.texts().size() > before
                ? Optional.empty()
                : Optional.of(
                        new MethodSignature(
                                method,
                                List.of(
                                        new PayloadParameter(
                                                0, parameter.getName(), inner, whole))));
    }

    /**
     * Validates a method that has no parameter, or one of the given types.
     *
     * @param allowed the types; none if the method must have no parameter
     */
    public static Optional<MethodSignature> ofCallback(
            Class<? extends Annotation> annotation,
            List<Class<?>> allowed,
            Method method,
            DefinitionErrors problems) {
        int before = problems.texts().size();
        checkModifiers(annotation, method, problems);
        Class<?>[] types = method.getParameterTypes();
        if (types.length > 1 || (types.length == 1 && !allowed.contains(types[0]))) {
            List<String> names = allowed.stream().map(Class::getSimpleName).toList();
            problems.add(
                    annotation,
                    method,
                    "it should have no parameter"
                            + (names.isEmpty()
                                    ? ""
                                    : ", or one of type " + String.join(" or ", names)));
        }
        return problems.texts().size() > before
                ? Optional.empty()
                : Optional.of(new MethodSignature(method, List.of()));
    }

    /** Returns whether a single map receives all named arguments. */
    public boolean takesAll() {
        return takesAll(payloads);
    }

    private static boolean takesAll(List<PayloadParameter> payloads) {
        return payloads.size() == 1 && erased(payloads.get(0).type()) == java.util.Map.class;
    }

    private static void checkModifiers(
            Class<? extends Annotation> annotation, Method method, DefinitionErrors problems) {
        int modifiers = method.getModifiers();
        if (Modifier.isStatic(modifiers)) {
            problems.add(annotation, method, "it is static; make it a method of the bean");
        }
        if (Modifier.isPrivate(modifiers)) {
            problems.add(annotation, method, "it is private; make it public");
        }
    }

    private static void checkType(
            Class<? extends Annotation> annotation,
            Method method,
            Parameter parameter,
            Type type,
            DefinitionErrors problems) {
        if (type instanceof TypeVariable) {
            problems.add(
                    annotation,
                    method,
                    "the type variable "
                            + type
                            + " of parameter '"
                            + parameter.getName()
                            + "' cannot be resolved; override the method with a real type");
        } else if (SPECIAL.contains(erased(type))) {
            problems.add(
                    annotation,
                    method,
                    "parameter '"
                            + parameter.getName()
                            + "' cannot be a "
                            + erased(type).getSimpleName()
                            + " here; "
                            + remedy(annotation, erased(type)));
        }
    }

    private static String remedy(Class<? extends Annotation> annotation, Class<?> type) {
        if (type == MpregClient.class) {
            return "remove it and inject it instead";
        }
        if (annotation == MpregConsumer.class) {
            return "take a Delivery, or the payload";
        }
        return annotation == MpregSubscribe.class ? "take a Message, or the payload" : "remove it";
    }

    /** Returns the payload type of a message or delivery type, or the item type of a list. */
    public static Type argument(Type envelope) {
        if (!(envelope instanceof ParameterizedType generic)) {
            return Object.class;
        }
        Type argument = generic.getActualTypeArguments()[0];
        return argument instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0] : argument;
    }

    public static Class<?> erased(Type type) {
        if (type instanceof Class<?> plain) {
            return plain;
        }
        return type instanceof ParameterizedType generic
                ? (Class<?>) generic.getRawType()
                : Object.class;
    }
}
