package io.mpreg.faults.fuzz;

import static java.util.Objects.requireNonNull;

import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The errors in a server's logs. */
final class ServerLogs {

    private static final Pattern LIBERTY_ERROR = Pattern.compile("^\\[.*\\] \\w+ \\S+ +E .*");
    private static final Pattern WILDFLY_ERROR =
            Pattern.compile("^\\d{4}-\\d\\d-\\d\\d [\\d:,]+ (ERROR|FATAL) .*");
    private static final Pattern FFDC = Pattern.compile("^(Exception|Source) = .*");
    private static final Pattern THROWN = Pattern.compile("^(Exception in thread .*|\\tat .*)");

    private final NodeSpec spec;

    ServerLogs(NodeSpec spec) {
        this.spec = spec;
    }

    /** Returns the error lines and the names of failure reports. */
    List<String> troubles() throws IOException {
        List<String> found = new ArrayList<>();
        boolean liberty = spec.product() == Product.LIBERTY;
        Path logs = spec.folder().resolve(liberty ? "usr/servers/mpreg/logs" : "standalone/log");
        Pattern error = liberty ? LIBERTY_ERROR : WILDFLY_ERROR;
        try (Stream<Path> files = Files.walk(logs)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (requireNonNull(file.getParent()).endsWith("ffdc")) {
                    recorded(file, found);
                } else if (file.getFileName().toString().endsWith(".log")) {
                    scan(file, error, found);
                }
            }
        }
        scan(spec.folder().resolve("console.log"), error, found);
        return found;
    }

    /*
     * Extracts exception and location from a first failure data capture file.
     */
    private static void recorded(Path file, List<String> found) throws IOException {
        if (file.getFileName().toString().startsWith("exception_summary")) {
            return; // lists the others
        }
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            found.add(
                    "ffdc: "
                            + lines.filter(FFDC.asMatchPredicate())
                                    .limit(2)
                                    .map(String::strip)
                                    .collect(Collectors.joining(", ")));
        }
    }

    /**
     * Returns whether the entry is the container's own report of a broken connection or an invalid
     * WebSocket frame.
     */
    static boolean isOfContainer(String trouble) {
        return trouble.startsWith("ffdc: ")
                && (trouble.contains("Source = com.ibm.ws.wsoc.")
                        || trouble.contains("Source = com.ibm.ws.tcpchannel."));
    }

    private static void scan(Path file, Pattern error, List<String> found) throws IOException {
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            lines.filter(line -> error.matcher(line).matches() || THROWN.matcher(line).matches())
                    .forEach(found::add);
        }
    }
}
