package io.mpreg.api.config;

import java.lang.reflect.Method;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a MicroProfile {@code Config}. They use reflection, because a resource adapter
 * cannot see the libraries of the applications that it serves.
 *
 * @param api the interface {@code Config}, as the application sees it
 */
record ConfigCalls(Class<?> api, Object config) {
    private static final String PROVIDER = "org.eclipse.microprofile.config.ConfigProvider";

    /**
     * A configured value.
     *
     * @param written the raw text; null if the key is not set
     * @param expanded the text with its expressions expanded; null if that is not possible
     * @param origin the name of its source, if that is known
     */
    record Setting(
            @Nullable String written,
            @Nullable String expanded,
            @Nullable String origin,
            int ordinal) {}

    /** Finds the configuration of an application, and fails if it has none. */
    static ConfigCalls of(@Nullable ClassLoader application) throws ReflectiveOperationException {
        Method find = provider(application).getMethod("getConfig", ClassLoader.class);
        return new ConfigCalls(find.getReturnType(), find.invoke(null, application));
    }

    private static Class<?> provider(@Nullable ClassLoader application)
            throws ClassNotFoundException {
        try {
            return Class.forName(PROVIDER, false, application);
        } catch (ClassNotFoundException hidden) {
            return Class.forName(PROVIDER);
        }
    }

    void forEachName(Consumer<String> action) {
        try {
            ((Iterable<?>) api.getMethod("getPropertyNames").invoke(config))
                    .forEach(name -> action.accept(String.valueOf(name)));
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    Setting setting(String key) {
        try {
            Method read = api.getMethod("getConfigValue", String.class);
            Class<?> type = read.getReturnType();
            Object value = read.invoke(config, key);
            return new Setting(
                    (String) type.getMethod("getRawValue").invoke(value),
                    (String) type.getMethod("getValue").invoke(value),
                    (String) type.getMethod("getSourceName").invoke(value),
                    (Integer) type.getMethod("getSourceOrdinal").invoke(value));
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    private static RuntimeException failure(ReflectiveOperationException e) {
        return e.getCause() instanceof RuntimeException thrown
                ? thrown
                : new IllegalArgumentException(e);
    }
}
