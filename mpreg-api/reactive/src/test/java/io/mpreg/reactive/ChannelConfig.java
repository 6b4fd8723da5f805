package io.mpreg.reactive;

import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;

/** The configuration of one channel, as a server hands it to a connector. */
final class ChannelConfig {

    private record Entry(
            String getName,
            String getValue,
            String getRawValue,
            String getSourceName,
            int getSourceOrdinal)
            implements ConfigValue {}

    private ChannelConfig() {}

    /**
     * Creates a configuration from lines such as {@code prefetch=1}. A line that begins with {@code
     * all:} is one of the whole connector, and one with {@code env:} an environment variable.
     */
    static Config of(String channel, String... lines) {
        Map<String, Entry> entries = new HashMap<>();
        entries.put("connector", new Entry("connector", "mpreg", "mpreg", "file", 0));
        for (String line : lines) {
            String[] parts = line.replaceFirst("^(all|env):", "").split("=", 2);
            String prefix =
                    line.startsWith("all:")
                            ? "mp.messaging.connector.mpreg."
                            : "mp.messaging.any." + channel + ".";
            String expanded = parts[1].contains("${") ? null : parts[1];
            entries.put(
                    parts[0],
                    new Entry(
                            prefix + parts[0],
                            expanded,
                            parts[1],
                            line.startsWith("env:") ? "EnvConfigSource" : "file",
                            0));
        }
        return (Config)
                Proxy.newProxyInstance(
                        Config.class.getClassLoader(),
                        new Class<?>[] {Config.class},
                        (proxy, method, arguments) ->
                                switch (method.getName()) {
                                    case "getValue" -> channel;
                                    case "getPropertyNames" -> entries.keySet();
                                    case "getConfigValue" ->
                                            entries.getOrDefault(
                                                    (String) arguments[0],
                                                    new Entry(
                                                            (String) arguments[0],
                                                            null,
                                                            null,
                                                            null,
                                                            0));
                                    default ->
                                            throw new UnsupportedOperationException(
                                                    method.getName());
                                });
    }
}
