package io.mpreg.api.cdi.security;

import io.mpreg.api.Headers;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.Identity;
import io.mpreg.wire.rpc.CallDenial;
import jakarta.annotation.security.DenyAll;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The effect of {@link RolesAllowed}, {@link DenyAll} and {@link PermitAll} on a method that the
 * node calls. An annotation of the method overrides that of its class; of several in one place the
 * strictest counts.
 *
 * @param name the readable name of the method
 * @param annotated whether one of the annotations applies
 * @param allowed the roles of which a caller needs one; absent if everybody may call
 */
public record MethodGuard(String name, boolean annotated, Optional<List<String>> allowed) {
    /** The guard of a method without annotations. */
    public static final MethodGuard NONE = new MethodGuard("", false, Optional.empty());

    private static final String WITHOUT_USER =
            "; a sending application passes its user on with mpreg.client.act-as=caller, or has its own with mpreg.client.identity";

    /** The role of every authenticated user in Jakarta EE. */
    private static final String ANY_USER = "**";

    /**
     * Reads the annotations of a method, of the class that declares it, and of the bean's class.
     */
    public static MethodGuard of(AnnotatedMethod<?> method, Annotated beanClass) {
        Method member = method.getJavaMember();
        String name = member.getDeclaringClass().getSimpleName() + "." + member.getName();
        return declared(name, method::getAnnotation)
                .or(() -> declared(name, member.getDeclaringClass()::getAnnotation))
                .or(() -> declared(name, beanClass::getAnnotation))
                .orElse(NONE);
    }

    private static Optional<MethodGuard> declared(
            String name, Function<Class<? extends Annotation>, @Nullable Annotation> place) {
        if (place.apply(DenyAll.class) != null) {
            return Optional.of(new MethodGuard(name, true, Optional.of(List.of())));
        }
        if (place.apply(RolesAllowed.class) instanceof RolesAllowed roles) {
            return Optional.of(new MethodGuard(name, true, Optional.of(List.of(roles.value()))));
        }
        return place.apply(PermitAll.class) == null
                ? Optional.empty()
                : Optional.of(new MethodGuard(name, true, Optional.empty()));
    }

    /** Checks the caller of a function, and returns the identity to run it with. */
    public Identity admit(RpcContext call, Callers callers) {
        return needsCaller(callers)
                ? admit(new Identity(call.principal().orElse(""), call.roles()))
                : Identity.NONE;
    }

    /** Checks the sender of a message, and returns the identity to handle it with. */
    public Identity admit(Headers message, Callers callers) {
        return needsCaller(callers)
                ? admit(new Identity(message.principal().orElse(""), message.roles()))
                : Identity.NONE;
    }

    private Identity admit(Identity caller) {
        if (allowed.isEmpty()) {
            return caller;
        }
        List<String> roles = allowed.get();
        if (!caller.isNone()
                && (roles.contains(ANY_USER) || !Collections.disjoint(roles, caller.roles()))) {
            return caller;
        }
        throw CallDenial.of(
                (caller.isNone() ? "a caller without a user" : "user '" + caller.user() + "'")
                        + " may not invoke "
                        + name
                        + (roles.isEmpty()
                                ? ": it is denied to all"
                                : ": it needs one of the roles "
                                        + roles
                                        + (caller.isNone() ? WITHOUT_USER : "")));
    }

    /** Runs the method for an admitted caller. */
    public @Nullable Object call(Identity caller, Callers callers, Callable<?> method)
            throws Exception {
        return needsCaller(callers) ? callers.callAs(caller, method) : method.call();
    }

    private boolean needsCaller(Callers callers) {
        return annotated || callers.actsAsCaller();
    }
}
