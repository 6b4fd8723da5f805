package io.mpreg.bench.peer;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;

/**
 * A class loader for a peer's jars and the adapter package that uses them. All other classes come
 * from the parent.
 */
final class AdapterLoader extends URLClassLoader {

    /** The parent has some of these classes for selectors, in another version and without Netty. */
    private static final String ARTEMIS = "org.apache.activemq.artemis.";

    private final String adapters;

    AdapterLoader(URL[] jars, String adapters) {
        super(jars, AdapterLoader.class.getClassLoader());
        this.adapters = adapters + ".";
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        boolean peer = name.startsWith(ARTEMIS);
        if (!peer && !name.startsWith(adapters)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known != null ? known : peer ? findClass(name) : define(name);
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        try (InputStream in = getParent().getResourceAsStream(file)) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
