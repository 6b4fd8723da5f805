package io.mpreg.jms.message;

import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.MessageFormatException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * One deserialization of the body of an {@code ObjectMessage}, which can say why it was refused.
 */
final class ObjectReader implements ObjectInputFilter {

    /** A hash table is at most that much longer than its serialized entries. */
    private static final int ELEMENTS_PER_BYTE = 4;

    private static final int SPARE_ELEMENTS = 1024;

    private final ObjectInputFilter rules;
    private final @Nullable ObjectInputFilter ofJvm;

    /** The stream states the length of an array, which is allocated before it is read. */
    private long elementsLeft;

    private @Nullable String refusal;

    private ObjectReader(ObjectInputFilter rules, @Nullable ObjectInputFilter ofJvm, int size) {
        this.rules = rules;
        this.ofJvm = ofJvm;
        this.elementsLeft = (long) ELEMENTS_PER_BYTE * size + SPARE_ELEMENTS;
    }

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
        ObjectReader reader = null;
        try (ObjectInputStream in = new ApplicationStream(bytes)) {
            reader = new ObjectReader(filter.compile(), in.getObjectInputFilter(), bytes.length);
            in.setObjectInputFilter(reader);
            return serializable(in.readObject());
        } catch (IOException
                | ClassNotFoundException
                | RuntimeException
                | LinkageError
                | StackOverflowError e) { // a set that contains itself overflows when it is hashed
            throw reader != null && reader.refusal != null
                    ? JmsErrors.messageFormat(reader.refusal, e)
                    : unreadable(e);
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

    @Override
    public Status checkInput(FilterInfo next) {
        elementsLeft -= Math.max(0, next.arrayLength());
        if (elementsLeft < 0) {
            return refuse("the object states arrays that are longer than its message; discard it");
        }
        if (ofJvm != null && ofJvm.checkInput(next) == Status.REJECTED) {
            return refuse("the JVM's filter refuses " + describe(next) + "; see jdk.serialFilter");
        }
        Status status = rules.checkInput(next);
        if (status == Status.REJECTED) {
            return refuse(
                    "the object filter refuses "
                            + describe(next)
                            + "; if you trust its senders, allow the class or raise the limit with"
                            + " the connection factory's objectFilter or the system property "
                            + ObjectFilter.PROPERTY);
        }
        return status;
    }

    private Status refuse(String reason) {
        if (refusal == null) {
            refusal = reason;
        }
        return Status.REJECTED;
    }

    private static String describe(FilterInfo next) {
        Class<?> type = next.serialClass();
        return (type == null ? "an object" : type.getTypeName())
                + " at depth "
                + next.depth()
                + ", reference "
                + next.references();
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
