package io.mpreg.test;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.cdi.config.ApplicationSettings;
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

/** The configuration that a test gives. A key that nothing reads is refused. */
final class GivenKeys {
    private final Map<String, String> keys = new TreeMap<>(Map.of("mpreg.node.id", "test"));
    private final Set<String> read = new HashSet<>();

    GivenKeys(Map<String, String> given) {
        keys.putAll(given);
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
                    || key.startsWith("mpreg.cluster.")) {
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
}
