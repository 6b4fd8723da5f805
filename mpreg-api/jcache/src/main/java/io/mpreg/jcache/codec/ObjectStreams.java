package io.mpreg.jcache.codec;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.SerialFilter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.NotSerializableException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Java serialization with short class descriptors, behind a manager's filter.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ObjectStreams {
    private final ClassLoader loader;
    private final ClassRules rules;
    private final KnownClasses classes;

    ObjectStreams(ClassLoader loader, ClassRules rules) {
        this.loader = loader;
        this.rules = rules;
        this.classes = new KnownClasses(loader, rules);
    }

    byte[] write(Object object) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (ObjectOutputStream out = new Output(bytes)) {
            out.writeObject(object);
        } catch (NotSerializableException e) {
            throw unwritable(object, e.getMessage() + " is not Serializable", e);
        } catch (IOException | RuntimeException e) {
            throw unwritable(object, String.valueOf(e.getMessage()), e);
        } catch (StackOverflowError e) {
            throw unwritable(object, "its graph of objects is too deep", null);
        }
        return bytes.toByteArray();
    }

    private static MpregException unwritable(
            Object object, String reason, @Nullable Throwable cause) {
        return MpregException.of(
                ErrorCode.CONVERSION,
                "an object of " + object.getClass().getTypeName() + " cannot be stored: " + reason,
                Map.of(),
                cause);
    }

    Object read(byte[] bytes, int offset, int length) throws UnreadableException {
        SerialFilter guard = null;
        Limits limits = new Limits();
        try (Input in = new Input(bytes, offset, length)) {
            guard =
                    new SerialFilter(
                            limits, in.getObjectInputFilter(), length, ClassRules.PROPERTY);
            in.setObjectInputFilter(guard);
            Object object = in.readObject();
            if (object == null) {
                throw new UnreadableException("it is null");
            }
            return object;
        } catch (IOException
                | ClassNotFoundException
                | RuntimeException
                | LinkageError
                | StackOverflowError e) { // a set that contains itself overflows when it is hashed
            String reason =
                    e instanceof InvalidClassException
                            ? String.valueOf(e.getMessage())
                            : e.toString();
            throw new UnreadableException(
                    guard == null ? reason : guard.refusal().orElse(reason),
                    limits.exceeded || e instanceof KnownClasses.Refusal);
        }
    }

    private final class Limits implements ObjectInputFilter {
        boolean exceeded;

        @Override
        public Status checkInput(FilterInfo next) {
            Status status = rules.limits().checkInput(next);
            exceeded |= status == Status.REJECTED;
            return status;
        }
    }

    private final class Output extends ObjectOutputStream {
        Output(ByteArrayOutputStream bytes) throws IOException {
            super(bytes);
        }

        @Override
        protected void writeStreamHeader() {}

        @Override
        protected void writeClassDescriptor(ObjectStreamClass descriptor) throws IOException {
            writeUTF(descriptor.getName());
            writeLong(classes.written(descriptor.forClass()).fingerprint());
        }

        @Override
        protected void annotateProxyClass(Class<?> proxy) throws IOException {
            for (Class<?> implemented : proxy.getInterfaces()) {
                classes.written(implemented);
            }
        }
    }

    private final class Input extends ObjectInputStream {
        private final int size;
        private @Nullable NestingBudget nesting;

        Input(byte[] bytes, int offset, int size) throws IOException {
            super(new ByteArrayInputStream(bytes, offset, size));
            this.size = size;
            enableResolveObject(true);
        }

        @Override
        protected void readStreamHeader() {}

        @Override
        protected ObjectStreamClass readClassDescriptor() throws IOException {
            String name = readUTF();
            KnownClasses.Known known = classes.named(name);
            if (known.fingerprint() != readLong()) {
                throw new InvalidClassException("it was written with another version of " + name);
            }
            return known.descriptor();
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass descriptor) {
            return descriptor.forClass();
        }

        @Override
        @SuppressWarnings("deprecation") // nothing else returns the class without an instance
        protected Class<?> resolveProxyClass(String[] names) throws IOException {
            classes.named(Proxy.class.getName());
            ClassLoader definer = loader;
            Class<?>[] interfaces = new Class<?>[names.length];
            for (int i = 0; i < names.length; i++) {
                interfaces[i] = classes.named(names[i]).descriptor().forClass();
                if (!Modifier.isPublic(interfaces[i].getModifiers())) {
                    definer = interfaces[i].getClassLoader();
                }
            }
            return Proxy.getProxyClass(definer, interfaces);
        }

        @Override
        protected @Nullable Object resolveObject(@Nullable Object object) throws IOException {
            if (object != null && NestingBudget.counts(object)) {
                if (nesting == null) {
                    nesting = new NestingBudget(size);
                }
                nesting.book(object);
            }
            return object;
        }
    }
}
