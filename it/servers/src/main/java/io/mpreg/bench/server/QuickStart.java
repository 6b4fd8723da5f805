package io.mpreg.bench.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The JVM options for servers that start many times in a row. */
public final class QuickStart {
    private static final int PORT = 9970;

    /** The mode of this process, which runs one workload. */
    private static volatile StartMode mode = StartMode.STANDARD;

    private QuickStart() {}

    /**
     * Sets the mode of all later starts. The first use in a build tree records the classes of Open
     * Liberty.
     */
    public static void enable(Path root, StartMode wanted)
            throws IOException, InterruptedException {
        Path archive = archive(new BuildTree(root), Product.LIBERTY);
        if (wanted != StartMode.STANDARD && !Files.exists(archive)) {
            System.err.println("recording the classes of Open Liberty for quick starts ...");
            Servers servers = new Servers(root);
            Path folder = servers.folder("archive");
            Path recorded = folder.resolve("classes.jsa");
            NodeSpec spec =
                    new NodeSpec(
                            Product.LIBERTY,
                            "archive",
                            "a",
                            Servers.freePort(PORT),
                            folder,
                            folder.resolve("data"),
                            Map.of(),
                            Set.of(Application.MPREG));
            servers.install(spec, ServerSetup.standard(spec));
            servers.stop(servers.run(spec, recording(recorded)));
            // Not every JVM writes archives.
            if (Files.exists(recorded)) {
                Files.move(recorded, archive);
            }
        }
        mode = wanted;
    }

    static boolean isEnabled() {
        return mode != StartMode.STANDARD;
    }

    /** Returns the options of the mode, followed by those of the caller. */
    static List<String> complete(BuildTree tree, Product product, List<String> own)
            throws IOException {
        if (mode == StartMode.STANDARD
                || own.stream().anyMatch(option -> option.endsWith(".jsa"))) {
            return own;
        }
        String sharing =
                product == Product.LIBERTY ? sharing(archive(tree, product)) : "-Xshare:auto";
        List<String> all =
                new ArrayList<>(mode == StartMode.BRIEF ? options(sharing) : loading(sharing));
        all.addAll(own);
        return all;
    }

    /* The JVM checks each archived class against its jar, so a new EAR needs no new archive. */
    static Path archive(BuildTree tree, Product product) throws IOException {
        return tree.servers()
                .resolve(
                        product.label()
                                + "-"
                                + tree.version(product)
                                + "-java-"
                                + Runtime.version()
                                + ".jsa");
    }

    /** Returns options that record the loaded classes in an archive at an orderly stop. */
    public static List<String> recording(Path archive) {
        return options("-XX:ArchiveClassesAtExit=" + archive);
    }

    /** Returns options that use an archive of classes, if it exists. */
    public static List<String> using(Path archive) {
        return options(sharing(archive));
    }

    /** Returns options for a short-lived JVM with a heap of 512 MiB and no archive of its own. */
    public static List<String> brief() {
        return options("-Xshare:auto");
    }

    private static String sharing(Path archive) {
        return Files.exists(archive) ? "-XX:SharedArchiveFile=" + archive : "-Xshare:auto";
    }

    private static List<String> options(String classDataSharing) {
        List<String> options = new ArrayList<>(loading(classDataSharing));
        options.addAll(
                List.of(
                        "-Xms512m",
                        "-XX:+UseSerialGC",
                        "-XX:+UseTransparentHugePages",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:CompileThresholdScaling=4"));
        return options;
    }

    private static List<String> loading(String classDataSharing) {
        return List.of(
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:MetaspaceSize=256m",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:+AllowArchivingWithJavaAgent",
                "-XX:-BytecodeVerificationRemote",
                "-Xlog:disable",
                classDataSharing);
    }
}
