package io.mpreg.jms;

import java.io.Serializable;
import java.util.Hashtable;
import javax.naming.Context;
import javax.naming.Name;
import javax.naming.RefAddr;
import javax.naming.Reference;
import javax.naming.spi.ObjectFactory;
import org.jspecify.annotations.Nullable;

/**
 * The factory by which JNDI gets a connection factory from its reference.
 *
 * @since 0.4
 */
public final class FactoryReferences implements ObjectFactory {
    private static final String TYPE = "factory";

    static final class Address extends RefAddr {
        private static final long serialVersionUID = 1L;
        private final Serializable factory;

        Address(Serializable factory) {
            super(TYPE);
            this.factory = factory;
        }

        @Override
        public Object getContent() {
            return factory;
        }
    }

    @Override
    public @Nullable Object getObjectInstance(
            @Nullable Object stored,
            @Nullable Name name,
            @Nullable Context context,
            @Nullable Hashtable<?, ?> environment) {
        return stored instanceof Reference reference
                        && reference.get(TYPE) instanceof Address address
                ? address.factory
                : null;
    }
}
