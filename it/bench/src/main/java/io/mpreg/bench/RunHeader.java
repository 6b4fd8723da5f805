package io.mpreg.bench;

import com.sun.management.OperatingSystemMXBean;
import io.mpreg.bench.report.Line;
import io.mpreg.bench.server.BuildTree;
import io.mpreg.bench.server.Product;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The {@code RUN} line, which records the options, machine and versions of a run. */
final class RunHeader {

    private static final String UNKNOWN = "unknown";
    private static final double GIB = 1 << 30;

    private RunHeader() {}

    static Line of(Path root, WorkloadSpec spec, Options options)
            throws IOException, InterruptedException {
        Map<String, String> settings = new TreeMap<>(options.settings());
        String on = Objects.requireNonNullElse(settings.remove("on"), spec.server());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("workload", spec.name());
        fields.put("quick", options.quick());
        fields.put("on", on);
        fields.put("settings", settings);
        fields.put(
                "processor",
                processor() + ", " + Runtime.getRuntime().availableProcessors() + " cores");
        fields.put("system", system(root));
        fields.put(
                "jdk",
                System.getProperty("java.vm.name") + " " + System.getProperty("java.version"));
        fields.put("server", server(new BuildTree(root), on));
        fields.put("commit", commit(root));
        fields.put("date", LocalDate.now(ZoneOffset.UTC).toString());
        return new Line(Line.Kind.RUN, fields);
    }

    private static String processor() throws IOException {
        Path info = Path.of("/proc/cpuinfo");
        List<String> lines = Files.isReadable(info) ? Files.readAllLines(info) : List.of();
        return lines.stream()
                .filter(line -> line.startsWith("model name"))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse(System.getProperty("os.arch"));
    }

    private static String system(Path root) {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                        .getTotalMemorySize();
        return Math.round(memory / GIB)
                + " GiB, "
                + System.getProperty("os.name")
                + " "
                + System.getProperty("os.version").replaceFirst("[-+].*", "")
                + ", "
                + fileSystem(root);
    }

    private static String fileSystem(Path root) {
        try {
            return Files.getFileStore(root).type();
        } catch (IOException e) {
            // Some containers hide their mount points.
            return UNKNOWN;
        }
    }

    private static String server(BuildTree tree, String on) throws IOException {
        return switch (on) {
            case "liberty" -> "Open Liberty " + tree.version(Product.LIBERTY);
            case "wildfly" -> "WildFly " + tree.version(Product.WILDFLY);
            case "mixed" -> server(tree, "liberty") + " and " + server(tree, "wildfly");
            default -> "";
        };
    }

    private static String commit(Path root) throws InterruptedException {
        try {
            String commit = git(root, "rev-parse", "--short=8", "HEAD");
            return git(root, "status", "--porcelain", "--", "*/src/main/*", "*pom.xml").isEmpty()
                    ? commit
                    : commit + "-modified";
        } catch (IOException e) {
            // The sources may come from an archive.
            return UNKNOWN;
        }
    }

    private static String git(Path root, String... arguments)
            throws IOException, InterruptedException {
        Process git =
                new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                        .directory(root.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output =
                new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (git.waitFor() != 0) {
            throw new IOException(output);
        }
        return output;
    }
}
