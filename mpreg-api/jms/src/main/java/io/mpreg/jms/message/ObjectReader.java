package io.mpreg.jms.message;

import io.mpreg.api.codec.SerialFilter;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.MessageFormatException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** The deserialization of the body of an {@code ObjectMessage}. */
final class ObjectReader {
    private static final String SETTING =
            "the connection factory's objectFilter or the system property " + ObjectFilter.PROPERTY;

    private ObjectReader() {}

    /** Reads bytes that this application has just serialized. */
    static @Nullable Serializable readOwn(byte[] bytes) throws MessageFormatException {
        try (ObjectInputStream in = new ApplicationStream(bytes)) {
            return serializable(in.readObject());
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
            throw unreadable(e);
        }
    }

    /** Reads bytes that anybody may have sent. */
    static @Nullable Serializable read(byte[] bytes, ObjectFilter filter)
            throws MessageFormatException {
        SerialFilter guard = null;
        try (ObjectInputStream in = new ApplicationStream(bytes)) {
            guard =
                    new SerialFilter(
                            filter.compile(), in.getObjectInputFilter(), bytes.length, SETTING);
            in.setObjectInputFilter(guard);
            return serializable(in.readObject());
        } catch (IOException
                | ClassNotFoundException
                | RuntimeException
                | LinkageError
                | StackOverflowError e) { // a set that contains itself overflows when it is hashed
            String refusal = guard == null ? null : guard.refusal().orElse(null);
            throw refusal != null ? JmsErrors.messageFormat(refusal, e) : unreadable(e);
        }
    }

    private static @Nullable Serializable serializable(@Nullable Object object) throws IOException {
        if (object instanceof Serializable result) {
            return result;
        }
        if (object != null) {
            throw new IOException(object.getClass().getName() + " is not Serializable");
        }
        return null;
    }

    private static MessageFormatException unreadable(Throwable cause) {
        return JmsErrors.messageFormat(
                "the object cannot be deserialized ("
                        + cause
                        + "); the receiver needs the sender's classes, in compatible versions",
                cause);
    }

    /** A stream that finds the application's classes, which the provider's loader does not see. */
    private static final class ApplicationStream extends ObjectInputStream {

        ApplicationStream(byte[] bytes) throws IOException {
            super(new ByteArrayInputStream(bytes));
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass type)
                throws IOException, ClassNotFoundException {
            try {
                return Class.forName(
                        type.getName(), false, Thread.currentThread().getContextClassLoader());
            } catch (ClassNotFoundException e) {
                return super.resolveClass(type);
            }
        }

        @Override
        @SuppressWarnings("deprecation") // nothing else returns the class without an instance
        protected Class<?> resolveProxyClass(String[] names)
                throws IOException, ClassNotFoundException {
            ClassLoader application = Thread.currentThread().getContextClassLoader();
            ClassLoader definer = application;
            Class<?>[] interfaces = new Class<?>[names.length];
            try {
                for (int i = 0; i < names.length; i++) {
                    interfaces[i] = Class.forName(names[i], false, application);
                    if (!Modifier.isPublic(interfaces[i].getModifiers())) {
                        // The proxy must be in its package.
                        definer = interfaces[i].getClassLoader();
                    }
                }
            } catch (ClassNotFoundException e) {
                return super.resolveProxyClass(names);
            }
            return Proxy.getProxyClass(definer, interfaces);
        }
    }
}
