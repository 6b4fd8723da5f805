package io.mpreg.bench.server.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The reports of either server on its applications, in one start. Both go on running when an
 * application fails. Only the codes of messages are read, as their text is translated.
 */
public final class DeploymentLog {

    private static final int MAX_LINES = 16;
    private static final int MAX_LINE_LENGTH = 700;

    private static final Pattern COLOURS = Pattern.compile("\\e\\[[\\d;]*m");
    private static final Pattern ENTRY =
            Pattern.compile("\\[(\\w+) *] ?(.*)|[\\d:,]{12} (\\w+) +\\[.*?] \\(.*?\\) (.*)");
    private static final Pattern STACK_FRAME = Pattern.compile("\\s+(at |\\.\\.\\. ).*|\\W*");

    /** On Open Liberty an application or a bean's activation has failed; WildFly has errors. */
    private static final Pattern FAILED =
            Pattern.compile("CWWKZ00(0[245]E|1[23][IE]|14W|21E)|J2CA(8802|7002)E|WFLYSRV0026");

    private static final Pattern CONTEXT =
            Pattern.compile(
                    "CWWKT0016I: .*?://[^/]+(/.*?)/?$|WFLYUT0021: [^']*'(/.*?)' ",
                    Pattern.MULTILINE);
    private static final Set<String> OWN_CONTEXTS =
            Set.of("/mpreg", "/health", "/metrics", "/ibm/api", "/jwt", "/wildfly-services");

    private final String text;

    public DeploymentLog(String output) {
        text = COLOURS.matcher(output).replaceAll("");
    }

    /** Returns whether all archives of the server have started. */
    public boolean hasStarted(long archives) {
        return text.contains("WFLYSRV0025")
                || text.lines().filter(line -> line.contains("CWWKZ0001I")).count() >= archives;
    }

    /** Returns the server's errors without their stack traces, if an application has failed. */
    public Optional<String> failure() {
        if (!FAILED.matcher(text).find()) {
            return Optional.empty();
        }
        List<String> errors = new ArrayList<>();
        boolean inError = false;
        for (String line : text.lines().toList()) {
            var entry = ENTRY.matcher(line);
            String message = line;
            if (entry.matches()) {
                int level = entry.group(1) == null ? 3 : 1;
                inError = entry.group(level).equals("ERROR") || FAILED.matcher(line).find();
                message = entry.group(level + 1);
            }
            if (inError && !STACK_FRAME.matcher(message).matches()) {
                errors.add(shortened(message.strip().replaceAll("\\p{Cntrl}", " ")));
            }
        }
        return Optional.of(
                errors.stream()
                        .distinct()
                        .limit(MAX_LINES)
                        .collect(Collectors.joining("\n  ", "  ", "")));
    }

    private static String shortened(String line) {
        return line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + "..." : line;
    }

    /** Returns the context roots of the applications, each with a slash at its end. */
    public List<String> contextRoots() {
        return CONTEXT.matcher(text)
                .results()
                .map(match -> match.group(match.group(1) == null ? 2 : 1))
                .filter(root -> !OWN_CONTEXTS.contains(root))
                .map(root -> root.endsWith("/") ? root : root + "/")
                .distinct()
                .sorted()
                .toList();
    }
}
