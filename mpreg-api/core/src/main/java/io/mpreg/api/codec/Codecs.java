package io.mpreg.api.codec;

import io.mpreg.api.edition.Edition;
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
     * Returns the codec that needs only the JDK.
     *
     * <p>It supports the JDK's value types and collections, enums, records, beans and sealed types.
     * It does not apply JSON-B annotations.
     */
    public static ValueCodec plain() {
        return PlainCodec.INSTANCE;
    }

    /**
     * Returns the codec that writes cache keys, which is the same for all applications. It accepts
     * JDK values and records.
     *
     * @since 0.3
     */
    public static ValueCodec keys() {
        return PlainCodec.KEYS;
    }

    /**
     * Completes an application's own codec: null, {@code Payload}, {@code Value} and {@code
     * RpcResult} never reach it, and its exceptions become {@link
     * io.mpreg.api.ErrorCode#CONVERSION}. A bean with {@link MpregCodec} is completed
     * automatically.
     *
     * @since 0.3
     */
    public static ValueCodec guarded(ValueCodec own) {
        return own instanceof JsonCodec ? own : new GuardedCodec(own);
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

    /**
     * Returns a codec whose clients behave as those of a release did.
     *
     * @since 0.4
     */
    public static ApplicationCodec compatible(ApplicationCodec codec, Compatibility release) {
        return inEdition(codec, Edition.of(release));
    }

    /**
     * Returns a codec whose clients have the options of an edition. {@link Edition#DEFAULT} leaves
     * a codec as it is.
     *
     * @since 0.5
     */
    public static ApplicationCodec inEdition(ApplicationCodec codec, Edition edition) {
        return edition.equals(Edition.DEFAULT) || edition.equals(codec.edition())
                ? codec
                : new CompatibleCodec(codec, edition);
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
