package io.mpreg.test;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.system.NodeSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The configuration that a test gives. A key that nothing reads is refused. */
final class GivenKeys {
    private static final String ID = "mpreg.node.id";

    /** The keys of a cluster that need no real network. */
    private static final Pattern SIMULATED =
            Pattern.compile(
                    "mpreg\\.cluster\\.(gossip-.*|anti-entropy-interval|lane-bytes|max-interests|without-majority)");

    private final Map<String, String> given;
    private final Map<String, String> keys;
    private final Set<String> read;
    private final boolean member;

    GivenKeys(Map<String, String> given) {
        this(given, "test", new HashSet<>(), false);
    }

    private GivenKeys(Map<String, String> given, String id, Set<String> read, boolean member) {
        this.given = new TreeMap<>(given);
        this.keys = new TreeMap<>(given);
        this.read = read;
        this.member = member;
        keys.putIfAbsent(ID, id);
        keys.computeIfAbsent(
                Compatibility.KEY,
                key ->
                        Application.configuration()
                                .apply(key)
                                .orElseGet(() -> System.getProperty(key)));
    }

    /** Returns the keys of one node of a cluster. A key that it reads counts as read here. */
    GivenKeys ofMember(String id) {
        if (given.containsKey(ID)) {
            throw MpregConfigException.of(
                    List.of(
                            ID
                                    + " cannot be set: the nodes of a test cluster are a, b, c and so on"));
        }
        return new GivenKeys(given, id, read, true);
    }

    Optional<String> own(String key) {
        read.add(key);
        return Optional.ofNullable(keys.get(key));
    }

    /** Returns these keys in front of the application's own configuration. */
    Function<String, Optional<String>> over(Function<String, Optional<String>> application) {
        return key -> own(key).or(() -> application.apply(key));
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
                problems.add(key + " cannot be set: a test node has neither files nor sockets");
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

    NodeSettings node() {
        return configuration().node();
    }

    /** Refuses the keys that are neither MPREG's nor named by a placeholder of a deployed bean. */
    void refuseUnread() {
        List<String> problems =
                keys.keySet().stream()
                        .filter(
                                key ->
                                        !key.startsWith(NodeConfiguration.PREFIX)
                                                && !read.contains(key))
                        .map(key -> key + " is not a key of MPREG: these begin with 'mpreg.'")
                        .toList();
        if (!problems.isEmpty()) {
            throw MpregConfigException.of(problems);
        }
    }

    /**
     * Returns the release for which the test was written. A system property sets it for a whole
     * build.
     */
    Compatibility compatibility() {
        return Compatibility.of(own(Compatibility.KEY).orElse(""));
    }
}
