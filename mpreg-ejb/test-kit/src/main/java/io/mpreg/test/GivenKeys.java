package io.mpreg.test;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.config.Configuration;
import io.mpreg.api.edition.Edition;
import io.mpreg.config.DevDefaults;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.system.NodeSettings;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;

/** The configuration that a test gives. An unknown key of MPREG is refused. */
final class GivenKeys {
    private static final String ID = "mpreg.node.id";

    /** The keys of a cluster that need no real network. */
    private static final Pattern SIMULATED =
            Pattern.compile(
                    "mpreg\\.cluster\\.(gossip-.*|anti-entropy-interval|lane-bytes|max-interests|without-majority|witness)");

    private final Map<String, String> given;
    private final Map<String, String> keys;
    private final boolean member;
    private final Config config;
    private final Configuration application;
    private final Configuration node;

    GivenKeys(Map<String, String> given) {
        this(given, "test", false);
    }

    private GivenKeys(Map<String, String> given, String id, boolean member) {
        this.given = new TreeMap<>(given);
        this.keys = new TreeMap<>(given);
        this.member = member;
        keys.putIfAbsent(ID, id);
        config =
                new SmallRyeConfigBuilder()
                        .forClassLoader(Application.contextLoader())
                        .addDefaultSources()
                        .addDiscoveredSources()
                        .addDiscoveredConverters()
                        .addDefaultInterceptors()
                        .withSources(
                                new PropertiesConfigSource(
                                        this.given, "the test", Integer.MAX_VALUE))
                        .build();
        application = Configuration.of(Config.class, config);
        // The application's other keys of MPREG name what a test lacks, such as an outbox.
        for (String key : Edition.keys()) {
            application.apply(key).ifPresent(value -> keys.put(key, value));
        }
        node = DevDefaults.below(Configuration.from(key -> Optional.ofNullable(keys.get(key))));
    }

    /** Returns the keys of one node of a cluster. */
    GivenKeys ofMember(String id) {
        if (given.containsKey(ID)) {
            throw MpregConfigException.of(
                    List.of(
                            ID
                                    + " cannot be set: the nodes of a test cluster are a, b, c and so on"));
        }
        return new GivenKeys(given, id, true);
    }

    Optional<String> own(String key) {
        return node.apply(key);
    }

    /** Returns these keys in front of the application's own configuration. */
    Configuration application() {
        return application;
    }

    /** Returns the same for the application's beans. */
    Config config() {
        return config;
    }

    /**
     * Returns the node's settings.
     *
     * @throws MpregConfigException naming each unknown key of MPREG and each invalid value
     */
    NodeConfiguration configuration() {
        List<String> problems = new ArrayList<>();
        for (String key : keys.keySet()) {
            if (key.equals("mpreg.node.data-dir")
                    || key.equals(ApplicationSettings.URL)
                    || (key.startsWith("mpreg.cluster.")
                            && !(member && SIMULATED.matcher(key).matches()))) {
                if (!hasDefault(key)) {
                    problems.add(key + " cannot be set: a test node has neither files nor sockets");
                }
            }
        }
        if (problems.isEmpty()) {
            NodeConfiguration node = NodeConfiguration.read(this::own, keys.keySet());
            node.unknown(keys.keySet()).forEach(key -> problems.add(key.toString()));
            ApplicationSettings.KEYS
                    .unknown(keys.keySet())
                    .forEach(key -> problems.add(key.toString()));
            if (problems.isEmpty()) {
                return node;
            }
        }
        throw MpregConfigException.of(problems);
    }

    private boolean hasDefault(String key) {
        if (key.equals(ApplicationSettings.URL)) {
            return own(key).orElse("").isBlank();
        }
        try {
            NodeConfiguration usual = NodeConfiguration.read(any -> Optional.empty());
            NodeConfiguration set =
                    NodeConfiguration.read(
                            Configuration.from(
                                    any -> any.equals(key) ? own(key) : Optional.empty()));
            return set.node().equals(usual.node()) && set.fabric().equals(usual.fabric());
        } catch (MpregConfigException invalid) {
            return false;
        }
    }

    NodeSettings node() {
        return configuration().node();
    }

    /**
     * Returns the edition for which the test was written. A system property sets it for a whole
     * build.
     */
    Edition edition() {
        return Edition.read(this::own);
    }
}
