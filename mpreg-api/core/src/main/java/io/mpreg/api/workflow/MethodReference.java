package io.mpreg.api.workflow;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.spi.ServiceCommands;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The method behind a reference. */
final class MethodReference {
    private static final String PROPERTY = "jakarta.json.bind.annotation.JsonbProperty";
    private static final Pattern GETTER = Pattern.compile("(?:get|is)(\\p{Lu})(.*)");

    private final SerializedLambda lambda;
    private final ClassLoader loader;

    MethodReference(Serializable reference) {
        try {
            Method describe = reference.getClass().getDeclaredMethod("writeReplace");
            describe.setAccessible(true);
            lambda = (SerializedLambda) describe.invoke(reference);
            loader = reference.getClass().getClassLoader();
        } catch (ReflectiveOperationException
                | InaccessibleObjectException
                | ClassCastException e) {
            throw MpregRequestException.field(
                    "method",
                    reference.getClass().getName()
                            + " is no method reference, or its package is not open: "
                            + e);
        }
    }

    String name() {
        return lambda.getImplMethodName();
    }

    /** Returns the call of a service's method. */
    Command command(String step, Input<?>... inputs) {
        Object[] arguments = Stream.of(inputs).map(input -> input.argument).toArray();
        return Optional.ofNullable(
                        lambda.getCapturedArgCount() == 1 ? lambda.getCapturedArg(0) : null)
                .flatMap(
                        service ->
                                Proxy.isProxyClass(service.getClass())
                                                && Proxy.getInvocationHandler(service)
                                                        instanceof ServiceCommands commands
                                        ? commands.command(this::is, step, arguments)
                                        : Optional.empty())
                .orElseThrow(
                        () ->
                                MpregRequestException.field(
                                        "method",
                                        this
                                                + " is no method of a service; write vans::reserve, where vans is injected with @MpregService or made by MpregServices.proxy"));
    }

    private boolean is(Method method) {
        return method.getName().equals(name())
                && MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .toMethodDescriptorString()
                        .equals(lambda.getImplMethodSignature());
    }

    /** Returns the name in JSON of the property that an accessor reads. */
    String property() {
        try {
            Class<?> owner = Class.forName(lambda.getImplClass().replace('/', '.'), false, loader);
            Method accessor = owner.getMethod(name());
            Matcher getter = GETTER.matcher(name());
            boolean component =
                    owner.isRecord()
                            && Stream.of(owner.getRecordComponents())
                                    .anyMatch(one -> one.getName().equals(name()));
            if (component || getter.matches()) {
                String plain =
                        component
                                ? name()
                                : getter.group(1).toLowerCase(Locale.ROOT) + getter.group(2);
                List<Annotation> annotations = new ArrayList<>(List.of(accessor.getAnnotations()));
                Stream.of(owner.getDeclaredFields())
                        .filter(field -> field.getName().equals(plain))
                        .forEach(field -> annotations.addAll(List.of(field.getAnnotations())));
                return renamed(annotations).orElse(plain);
            }
        } catch (ReflectiveOperationException e) {
            throw noAccessor();
        }
        throw noAccessor();
    }

    private MpregRequestException noAccessor() {
        return MpregRequestException.field(
                "field",
                this + " is neither a getter nor the accessor of a record; write Slot::van");
    }

    private static Optional<String> renamed(List<Annotation> annotations)
            throws ReflectiveOperationException {
        for (Annotation one : annotations) {
            if (one.annotationType().getName().equals(PROPERTY)) {
                return Optional.of((String) one.annotationType().getMethod("value").invoke(one))
                        .filter(name -> !name.isEmpty());
            }
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        String owner = lambda.getImplClass().replace('/', '.');
        return name().startsWith("lambda$") ? "a lambda in " + owner : owner + "::" + name();
    }
}
