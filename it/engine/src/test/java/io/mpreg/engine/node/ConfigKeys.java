package io.mpreg.engine.node;

import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.system.NodeSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The settings of a test's nodes, from configuration keys. */
public final class ConfigKeys {

    private ConfigKeys() {}

    /** Returns preset keys together with further ones, each of which is followed by its value. */
    public static Map<String, String> with(Map<String, String> preset, String... pairs) {
        Map<String, String> keys = new HashMap<>(preset);
        for (int i = 0; i < pairs.length; i += 2) {
            keys.put(pairs[i], pairs[i + 1]);
        }
        return keys;
    }

    public static NodeConfiguration read(Map<String, String> keys) {
        return NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key)), keys.keySet());
    }

    /** Returns a change that reads all settings from keys, except the node's id and data folder. */
    public static UnaryOperator<NodeSettings> settings(Map<String, String> keys) {
        return preset ->
                read(with(
                                keys,
                                "mpreg.node.id",
                                preset.identity().node(),
                                "mpreg.node.data-dir",
                                preset.data().toString()))
                        .node();
    }
}
