package io.mpreg.config;

import io.mpreg.api.MpregConfigException;
import io.mpreg.engine.definitions.spi.StartFile;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.executor.WorkerSettings;
import io.mpreg.wire.Fields;
import io.mpreg.wire.text.ListText;
import io.mpreg.wire.text.MalformedTextException;
import java.io.File;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** The keys for the identity and the resources of a node. */
final class NodeKeys {

    private static final int NAME_LENGTH = 64;

    private final ConfigReader keys;

    NodeKeys(ConfigReader keys) {
        this.keys = keys;
    }

    NodeIdentity identity() {
        String node = keys.name("mpreg.node.id", hostName());
        String cluster = keys.name("mpreg.node.cluster", "default");
        return new NodeIdentity(node, cluster);
    }

    /**
     * Reads the data folder. The default is inside the server's data folder or working directory.
     */
    Path data() {
        String server = System.getProperty("jboss.server.data.dir");
        String preset = server == null ? "mpreg-data" : server + File.separator + "mpreg";
        String text = keys.text("mpreg.node.data-dir", preset);
        try {
            Path folder = Path.of(text).toAbsolutePath();
            shellSyntax(text).ifPresent(mistake -> report(text, folder, mistake));
            return folder;
        } catch (InvalidPathException e) {
            keys.problem("mpreg.node.data-dir = '" + text + "' is not valid, it takes a folder");
            return Path.of(preset).toAbsolutePath();
        }
    }

    private static Optional<String> shellSyntax(String text) {
        try {
            return ListText.single(text).matches("(~|\\$\\w+|%\\w+%)([/\\\\].*)?")
                    ? Optional.of(
                            "'~' and variables of a shell are not expanded; write ${user.home} or ${NAME}")
                    : Optional.empty();
        } catch (MalformedTextException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /* A folder that was created under the literal name has the node's data, so it stays in use. */
    private void report(String text, Path folder, String mistake) {
        String setting = "mpreg.node.data-dir = '" + text + "' ";
        if (Files.isDirectory(folder)) {
            keys.notices()
                    .add(
                            setting
                                    + "is used as the folder "
                                    + folder
                                    + ", because that exists, but "
                                    + mistake
                                    + "; move the folder when you correct the key");
        } else {
            keys.problem(setting + "is not valid, " + mistake);
        }
    }

    /** Reads the definitions file that its key names. */
    Optional<StartFile> definitions() {
        try {
            return keys.file(StartFile.KEY).map(Path::toAbsolutePath).map(StartFile::read);
        } catch (MpregConfigException e) {
            new Fields(e.details()).texts("problems").forEach(keys::problem);
            return Optional.empty();
        }
    }

    /** A size, or a share of the heap in percent. */
    long memory() {
        long heap = Runtime.getRuntime().maxMemory();
        long preset = NodeSettings.defaultMemory();
        long memory = keys.share("mpreg.node.memory", preset, heap);
        // The default in percent can round to one byte more.
        return memory == preset + 1 ? preset : memory;
    }

    WorkerSettings workers() {
        WorkerSettings preset = WorkerSettings.defaults();
        int threads = keys.number("mpreg.node.threads", preset.threads(), 1, 10_000);
        int max =
                keys.number(
                        "mpreg.node.max-threads",
                        Math.max(threads, preset.maxThreads()),
                        1,
                        10_000);
        int waiting = keys.number("mpreg.node.max-waiting", preset.maxWaiting(), 1, 10_000_000);
        if (max < threads) {
            keys.problem(
                    "mpreg.node.max-threads = '"
                            + max
                            + "' is not valid, it takes at least mpreg.node.threads, "
                            + threads);
            return preset;
        }
        return new WorkerSettings(threads, max, waiting);
    }

    private static String hostName() {
        try {
            String clean = InetAddress.getLocalHost().getHostName().replaceAll("[^\\w-]", "-");
            return clean.substring(0, Math.min(NAME_LENGTH, clean.length()));
        } catch (UnknownHostException e) {
            return "node";
        }
    }
}
