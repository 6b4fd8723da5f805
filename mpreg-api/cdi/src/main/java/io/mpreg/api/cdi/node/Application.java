package io.mpreg.api.cdi.node;

import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.config.MisplacedKeys;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.config.Configuration;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.FailureRule;
import io.mpreg.client.MpregClients;
import io.mpreg.client.Receiver;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.lang.reflect.Method;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/**
 * An application that uses MPREG, as its injected client sees it.
 *
 * @param name its name in the node's monitor
 * @param settings its settings for reaching the node
 * @param threads the threads for its listeners and functions
 * @param context runs a task on the calling thread, in the application's context
 * @param codec the codec for its values
 */
public record Application(
        String name,
        ApplicationSettings settings,
        ClientThreads threads,
        Executor context,
        ApplicationCodec codec)
        implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Application.class.getName());
    private static final String UNNAMED = "application";

    /** The limit of its pool, beside the threads of its consumer methods. */
    private static final int MAX_THREADS = 256;

    /**
     * Captures the application of the calling thread.
     *
     * @throws io.mpreg.api.MpregConfigException if its settings are invalid
     */
    public static Application capture() {
        return capture(0);
    }

    /**
     * Captures an application whose consumers need threads of their own.
     *
     * @param concurrency the calls that its consumer methods may make at once
     */
    public static Application capture(int concurrency) {
        ClassLoader loader = contextLoader();
        Configuration configuration = Configuration.of(loader);
        ApplicationSettings settings = ApplicationSettings.read(configuration);
        for (String key : settings.keysWithoutEffect(configuration)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} has no effect without {1}",
                    key,
                    ApplicationSettings.URL);
        }
        ApplicationSettings.KEYS
                .unknown(configuration.names())
                .forEach(key -> LOG.log(System.Logger.Level.WARNING, "{0}", key));
        MisplacedKeys.warnings(configuration, loader)
                .forEach(text -> LOG.log(System.Logger.Level.WARNING, "{0}", text));
        String name = lookUpName();
        Executor context = ApplicationContext.capture(name, loader);
        ClientThreads own =
                ClientThreads.own(
                        "mpreg-" + name,
                        (int) Math.min(Integer.MAX_VALUE, (long) MAX_THREADS + concurrency));
        return new Application(
                name,
                settings,
                new ApplicationThreads(own, context),
                context,
                Codecs.standard(loader));
    }

    /** Returns the name under which it owns what it stores. */
    public String identity() {
        return settings.edition().application(name);
    }

    /** Creates the rule for the failures of a receiver, in the application's edition. */
    public FailureRule failureRule(Receiver receiver, @Nullable Method method, String messages) {
        return new FailureRule(receiver, settings.edition(), threads::millis, method, messages);
    }

    /** Returns this application with a replacement for its codec. */
    public Application withCodec(UnaryOperator<ApplicationCodec> replace) {
        return new Application(
                name,
                settings,
                threads,
                context,
                Codecs.inEdition(replace.apply(codec), settings.edition()));
    }

    /** Opens a further connection, to one of the configured URLs. The caller closes it. */
    public RemoteMpregClient connectTo(URI url, Duration patience) {
        RemoteOptions all = settings.remote().orElseThrow();
        return MpregClients.connect(
                new RemoteOptions(
                        List.of(url),
                        name,
                        all.credentials(),
                        all.tls(),
                        all.timeout(),
                        patience,
                        Optional.of(codec),
                        all.packFrom()),
                new BorrowedThreads(threads),
                settings.edition());
    }

    /** Returns the configuration of the calling thread's application. */
    public static Configuration configuration() {
        return Configuration.of(contextLoader());
    }

    /** Returns the class loader of the calling thread's application. */
    public static ClassLoader contextLoader() {
        return Optional.ofNullable(Thread.currentThread().getContextClassLoader())
                .orElseGet(Application.class::getClassLoader);
    }

    private static String lookUpName() {
        return lookup("java:app/AppName")
                .or(() -> lookup("java:module/ModuleName"))
                .orElse(UNNAMED);
    }

    @SuppressWarnings("BanJNDI") // constant java: names only
    private static Optional<String> lookup(String name) {
        try {
            return Optional.ofNullable(InitialContext.<String>doLookup(name));
        } catch (NamingException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} is not bound: {1}", name, e.toString());
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        threads.close();
        codec.close();
    }
}
