package io.mpreg.api.workflow;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.spi.ServiceCommands;
import java.io.Serializable;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The method behind a reference. */
final class MethodReference {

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

    boolean returnsStage() {
        return lambda.getImplMethodSignature().endsWith(")" + Stage.class.descriptorString());
    }

    /** Returns the call of a service's method. */
    Command command(String step, Function<Input<?>, Object> form, Input<?>... inputs) {
        Object[] arguments = Stream.of(inputs).map(form).toArray();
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

    /** Returns the declared class of the values to which an accessor is applied. */
    Class<?> receiver() {
        if (lambda.getCapturedArgCount() > 0 || !lambda.getImplMethodSignature().startsWith("()")) {
            throw noAccessor();
        }
        return MethodType.fromMethodDescriptorString(lambda.getInstantiatedMethodType(), loader)
                .parameterType(0);
    }

    /** Returns the name that release 0.4.0 has assumed for the field of an accessor. */
    Optional<String> formerField() {
        try {
            return NamesOf040.of(
                    Class.forName(lambda.getImplClass().replace('/', '.'), false, loader), name());
        } catch (ClassNotFoundException e) {
            throw noAccessor();
        }
    }

    private MpregRequestException noAccessor() {
        return MpregRequestException.field(
                "field",
                this + " is neither a getter nor the accessor of a record; write Slot::van");
    }

    @Override
    public String toString() {
        String owner = lambda.getImplClass().replace('/', '.');
        return name().startsWith("lambda$") ? "a lambda in " + owner : owner + "::" + name();
    }
}
