package io.mpreg.api.codec;

import java.util.Optional;

/**
 * The codecs that come with MPREG.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.1
 */
public final class Codecs {

    private static final String JSONB_API = "jakarta.json.bind.Jsonb";
    private static final String JSONB_CODEC = "io.mpreg.api.codec.jsonb.JsonbCodec";

    private Codecs() {}

    /**
     * Returns the codec for JDK types and records, which needs only the JDK.
     *
     * <p>It supports null, booleans, numbers, text, enums, maps, iterables, arrays, {@code
     * Optional}, {@code java.time}, {@code UUID}, and records of these.
     */
    public static ValueCodec plain() {
        return PlainCodec.INSTANCE;
    }

    /**
     * Returns the codec for an application: JSON-B if available, otherwise {@link #plain()}. {@link
     * ApplicationCodec#close} releases JSON-B's resources.
     *
     * @param application the application's class loader
     */
    public static ApplicationCodec standard(ClassLoader application) {
        return jsonb(application).orElseGet(() -> new ApplicationCodec.Unbound(plain()));
    }

    private static Optional<ApplicationCodec> jsonb(ClassLoader application) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try {
            thread.setContextClassLoader(application);
            Class.forName(JSONB_API, false, Codecs.class.getClassLoader());
            return Optional.of(
                    Class.forName(JSONB_CODEC)
                            .asSubclass(ApplicationCodec.class)
                            .getDeclaredConstructor()
                            .newInstance());
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            // The JSON-B API or its provider is missing, so the plain codec is used.
            System.getLogger(Codecs.class.getName())
                    .log(System.Logger.Level.DEBUG, "JSON-B is not available: {0}", e.toString());
            return Optional.empty();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
