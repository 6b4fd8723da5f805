package io.mpreg.engine.memory;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** The lookup of a {@link VarHandle} for a constant, without checked exceptions. */
public final class FieldHandles {

    private FieldHandles() {}

    /** Returns the handle of a field of the class that made the lookup. */
    public static VarHandle of(MethodHandles.Lookup owner, String field, Class<?> type) {
        try {
            return owner.findVarHandle(owner.lookupClass(), field, type);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }
}
