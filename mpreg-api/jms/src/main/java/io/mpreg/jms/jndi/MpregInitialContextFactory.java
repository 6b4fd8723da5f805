package io.mpreg.jms.jndi;

import java.util.Hashtable;
import java.util.Map;
import javax.naming.CompositeName;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.Name;
import javax.naming.NameParser;
import javax.naming.NamingException;
import javax.naming.OperationNotSupportedException;
import javax.naming.spi.InitialContextFactory;
import org.jspecify.annotations.Nullable;

/**
 * A read-only JNDI context for clients outside a server, which a {@code jndi.properties} describes.
 *
 * <pre>
 * java.naming.factory.initial=io.mpreg.jms.jndi.MpregInitialContextFactory
 * java.naming.provider.url=ws://localhost:9080/mpreg/ws
 * queue.jms/orders=orders
 * </pre>
 *
 * <p><b>Threads.</b> Stateless.
 *
 * @since 0.4
 */
public final class MpregInitialContextFactory implements InitialContextFactory {
    @Override
    public Context getInitialContext(@Nullable Hashtable<?, ?> environment) throws NamingException {
        return new ReadOnlyContext(environment == null ? Map.of() : environment);
    }

    @SuppressWarnings("JdkObsolete") // JNDI has Hashtable in its signatures
    private static final class ReadOnlyContext extends InitialContext {
        private final Bindings bindings;

        ReadOnlyContext(Map<?, ?> environment) throws NamingException {
            super(true);
            myProps = new Hashtable<>(environment);
            bindings = new Bindings(environment);
        }

        @Override
        public Object lookup(String name) throws NamingException {
            return name.isEmpty() ? this : bindings.find(name);
        }

        @Override
        public Object lookup(Name name) throws NamingException {
            return bindings.find(name.toString());
        }

        @Override
        public Hashtable<?, ?> getEnvironment() {
            return new Hashtable<>(myProps);
        }

        @Override
        public NameParser getNameParser(String name) {
            return CompositeName::new;
        }

        /* All other operations go through this. */
        @Override
        protected Context getDefaultInitCtx() throws NamingException {
            throw new OperationNotSupportedException(
                    "MPREG's context has only lookup; define names in jndi.properties");
        }

        @Override
        public void close() {}
    }
}
