package io.mpreg.jcache.settings;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.spi.NodeConventions;
import io.mpreg.client.RemoteOptions;
import io.mpreg.jcache.codec.ClassRules;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The checked settings of a cache manager. Those of its URI or file go before its properties.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ManagerSettings {
    static final String URL = "mpreg.url";
    private static final String USER = "mpreg.user";
    private static final String PASSWORD = "mpreg.password";
    private static final String TOKEN = "mpreg.token";
    private static final String APPLICATION = "mpreg.application";
    private static final String WAIT = "mpreg.wait";
    private static final String PREFIX = "mpreg.prefix";
    private static final String REGION = "mpreg.region";
    private static final String PLAIN_WRITES = "mpreg.plain-writes";

    /** The names of all properties but those of single regions. */
    public static final List<String> NAMES =
            List.of(
                    URL,
                    USER,
                    PASSWORD,
                    TOKEN,
                    APPLICATION,
                    WAIT,
                    PREFIX,
                    REGION,
                    PLAIN_WRITES,
                    ClassRules.PROPERTY);

    private final Map<String, String> values;
    private final Duration patience;
    private final boolean plainWrites;
    private final ClassRules classRules;
    private final RegionSpec defaults;
    private final Map<String, RegionSpec> regions = new HashMap<>();
    private final Optional<RemoteOptions> remote;

    /**
     * Reads the settings.
     *
     * @throws MpregException {@link ErrorCode#BAD_CONFIGURATION} naming the one that is wrong
     */
    public ManagerSettings(URI uri, ClassLoader loader, Properties properties) {
        values = ours(properties);
        ManagerUri.settings(uri, loader).forEach((name, value) -> values.put(name.strip(), value));
        defaults = parsed(REGION, RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED)::with);
        for (String name : values.keySet()) {
            if (name.startsWith(REGION + ".")) {
                regions.put(name.substring(REGION.length() + 1), parsed(name, defaults::with));
            } else if (!NAMES.contains(name)) {
                throw wrong(
                        "the property '"
                                + name
                                + "' is unknown; a cache manager has "
                                + String.join(", ", NAMES)
                                + " and "
                                + REGION
                                + ".CACHE");
            }
        }
        patience = parsed(WAIT, ManagerSettings::duration);
        plainWrites = parsed(PLAIN_WRITES, ManagerSettings::truth);
        classRules = parsed(ClassRules.PROPERTY, ClassRules::new);
        remote = remoteOptions();
        if (!NodeConventions.isRegion(text(PREFIX) + "x")
                || text(PREFIX).length() > RegionNames.MAX_PREFIX) {
            throw wrong(
                    PREFIX
                            + " may have "
                            + RegionNames.MAX_PREFIX
                            + " letters, digits or signs of _-./@%+=, but is '"
                            + text(PREFIX)
                            + "'");
        }
    }

    static boolean isOurs(String name) {
        return name.strip().toLowerCase(Locale.ROOT).startsWith("mpreg.");
    }

    /* Frameworks also put values that are no strings. */
    private static Map<String, String> ours(Properties properties) {
        Map<String, String> all = new TreeMap<>();
        properties
                .stringPropertyNames()
                .forEach(name -> all.put(name.strip(), properties.getProperty(name)));
        properties.forEach((name, value) -> all.put(name.toString().strip(), value.toString()));
        all.keySet().removeIf(name -> !isOurs(name));
        return all;
    }

    private String text(String name) {
        return values.getOrDefault(name, "").strip();
    }

    private <T> T parsed(String name, Function<String, T> parser) {
        try {
            return parser.apply(text(name));
        } catch (IllegalArgumentException | MpregException e) {
            throw wrong("the property " + name + " is wrong: " + e.getMessage());
        }
    }

    private static Duration duration(String text) {
        return text.isEmpty()
                ? Duration.ofSeconds(10)
                : NodeConventions.duration(text)
                        .orElseThrow(
                                () ->
                                        wrong(
                                                "'"
                                                        + text
                                                        + "' is no duration above zero, such as 10s"));
    }

    private static boolean truth(String text) {
        if (!text.isEmpty() && !text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw wrong("'" + text + "' is neither true nor false");
        }
        return Boolean.parseBoolean(text);
    }

    private Optional<RemoteOptions> remoteOptions() {
        boolean user = !text(USER).isEmpty();
        boolean token = !text(TOKEN).isEmpty();
        if (user ? token : !text(PASSWORD).isEmpty()) {
            throw wrong("a login is " + USER + " with " + PASSWORD + ", or else " + TOKEN);
        }
        if (text(URL).isEmpty()) {
            if (user || token) {
                // A password that nobody checks would only seem to protect.
                throw wrong(
                        (user ? USER : TOKEN)
                                + " needs the URL of a node, as the manager's URI or as "
                                + URL);
            }
            return Optional.empty();
        }
        return Optional.of(
                parsed(
                        URL,
                        urls -> {
                            RemoteOptions options =
                                    RemoteOptions.to(urls.split(",", -1))
                                            .application(application())
                                            .patience(patience)
                                            .codec(Codecs.plain());
                            return user
                                    ? options.basic(text(USER), values.getOrDefault(PASSWORD, ""))
                                    : token ? options.bearer(text(TOKEN)) : options;
                        }));
    }

    static MpregException wrong(String problem) {
        return MpregException.of(ErrorCode.BAD_CONFIGURATION, problem);
    }

    /** Refuses properties that ask for other settings, which an open manager cannot take. */
    public void checkSame(Properties first, Properties asked) {
        Map<String, String> before = ours(first);
        ours(asked)
                .forEach(
                        (name, value) -> {
                            if (!value.equals(before.get(name))
                                    && !value.equals(values.get(name))) {
                                throw wrong(
                                        "the manager of this URI and class loader is open, with another "
                                                + name
                                                + "; close it first, or put the setting into the URI,"
                                                + " as in "
                                                + ManagerUri.LOCAL
                                                + "?mpreg.prefix=shop.");
                            }
                        });
    }

    /** Returns the options of the connection, or empty for the node in this JVM. */
    public Optional<RemoteOptions> remote() {
        return remote;
    }

    /** Returns the name of the manager's client in the node's monitor and rules. */
    public String application() {
        return text(APPLICATION).isEmpty() ? "jcache" : text(APPLICATION);
    }

    /** Returns the time for which an operation waits for a node. */
    public Duration patience() {
        return patience;
    }

    /** Returns the time after the manager's creation in which its server may still start a node. */
    public Duration startTime() {
        return text(WAIT).isEmpty() ? Duration.ofMinutes(1) : Duration.ZERO;
    }

    /** Returns whether puts and removals may bypass the nodes' agreement. */
    public boolean plainWrites() {
        return plainWrites;
    }

    /** Returns the filter of deserialization. */
    public ClassRules classRules() {
        return classRules;
    }

    /** Returns the name of a cache's region. */
    public String regionOf(String cache) {
        return RegionNames.of(text(PREFIX), cache);
    }

    /** Returns the settings of a cache's region. */
    public RegionSpec specOf(String cache) {
        return regions.getOrDefault(cache, defaults);
    }
}
