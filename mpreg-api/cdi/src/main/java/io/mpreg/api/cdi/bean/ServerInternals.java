package io.mpreg.api.cdi.bean;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The reading of fields and methods of a server's or a driver's classes by name, public or not.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ServerInternals {

    private static final String CALL = "()";

    private final ClassValue<Map<String, AccessibleObject>> members =
            new ClassValue<>() {
                @Override
                protected Map<String, AccessibleObject> computeValue(Class<?> type) {
                    return new ConcurrentHashMap<>();
                }
            };

    /**
     * Returns the value of a member, which the target may have inherited.
     *
     * @param target an object, or the class of a static member
     * @param name the name of a field, or of a method followed by {@code ()}
     */
    public @Nullable Object find(Object target, String name) throws ReflectiveOperationException {
        Class<?> type = target instanceof Class<?> given ? given : target.getClass();
        Map<String, AccessibleObject> known = members.get(type);
        AccessibleObject member = known.get(name);
        if (member == null) {
            member = member(type, name);
            member.setAccessible(true);
            known.put(name, member);
        }
        return member instanceof Field field ? field.get(target) : ((Method) member).invoke(target);
    }

    /** Works like {@link #find} for a member that always has a value. */
    public Object read(Object target, String name) throws ReflectiveOperationException {
        return Objects.requireNonNull(find(target, name), name);
    }

    private static AccessibleObject member(Class<?> type, String name)
            throws ReflectiveOperationException {
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            try {
                return name.endsWith(CALL)
                        ? owner.getDeclaredMethod(name.substring(0, name.length() - CALL.length()))
                        : owner.getDeclaredField(name);
            } catch (NoSuchMethodException | NoSuchFieldException e) {
                // A superclass may have it.
            }
        }
        throw new ReflectiveOperationException(type.getName() + " has no member " + name);
    }

    /** Returns the class of a name that an object is an instance of, or null. */
    public static @Nullable Class<?> typeOf(Object object, String name) {
        Class<?> type = object.getClass();
        while (type != null && !type.getName().equals(name)) {
            type = type.getSuperclass();
        }
        return type;
    }
}
