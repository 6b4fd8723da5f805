package io.mpreg.bench;

import io.mpreg.bench.server.StartMode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A workload and the options that it takes.
 *
 * @param server the default of the setting {@code on}; empty if it starts no server by default
 * @param quickStart the mode of its servers in a quick run
 * @param keys the keys of {@code --set}; {@code mpreg.*} stands for the configuration of MPREG
 */
public record WorkloadSpec(
        String name,
        Function<Path, Workload> factory,
        String server,
        StartMode quickStart,
        List<String> peers,
        List<String> keys) {

    static WorkloadSpec of(String name, Function<Path, Workload> factory) {
        return new WorkloadSpec(name, factory, "", StartMode.STANDARD, List.of(), List.of());
    }

    WorkloadSpec on(String byDefault, StartMode mode) {
        return onlyOn(byDefault, mode).takes("on");
    }

    WorkloadSpec onlyOn(String product, StartMode mode) {
        return new WorkloadSpec(name, factory, product, mode, peers, keys);
    }

    /** Returns whether the setting {@code on} chooses the workload's server. */
    public boolean choosesServer() {
        return !server.isEmpty() && keys.contains("on");
    }

    /** Returns the options with the default server, which the header of the run names. */
    Options withServer(Options given) {
        Map<String, String> settings = new LinkedHashMap<>(given.settings());
        if (choosesServer()) {
            settings.putIfAbsent("on", server);
        }
        return new Options(given.words(), given.values(), given.flags(), settings);
    }

    WorkloadSpec beside(String names) {
        return new WorkloadSpec(name, factory, server, quickStart, List.of(names.split(" ")), keys);
    }

    WorkloadSpec takes(String more) {
        return new WorkloadSpec(
                name,
                factory,
                server,
                quickStart,
                peers,
                Stream.concat(keys.stream(), Stream.of(more.split(" "))).toList());
    }

    /** Returns whether {@code --set} may name a key. */
    public boolean hasSetting(String key) {
        return keys.contains(key.startsWith("mpreg.") ? "mpreg.*" : key);
    }

    /** Refuses the peers and settings that the workload would ignore. */
    void check(Options options) {
        options.checkPeers(name, peers);
        for (String key : options.settings().keySet()) {
            if (!hasSetting(key)) {
                throw new UsageException(
                        name + " has no setting '" + key + "'; it has " + String.join(", ", keys));
            }
        }
    }
}
