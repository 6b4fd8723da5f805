package io.mpreg.cli.install;

import io.mpreg.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Takes Liberty's messaging engine out of a server's features, and puts it back. While it is there
 * it has the default connection factory, and no drop-in can remove a feature. The edit keeps every
 * other byte of a file.
 */
final class EngineFeatures {
    static final String ENGINE = "messagingServer";

    private static final String BEGIN = "<!-- mpreg install replaces ";
    private static final String END = "<!-- end of mpreg install -->";
    private static final Pattern FEATURE =
            Pattern.compile("(?s)<!--.*?-->|<feature\\s*>([^<]*)</feature\\s*>");
    private static final Pattern EDIT = Pattern.compile("(?s)" + BEGIN + "(.*?) -->.*?" + END);

    private EngineFeatures() {}

    static void remove(Path file, LibertyConfig config, FeatureChoice features, Plan plan)
            throws IOException {
        boolean edited =
                edit(
                        file,
                        plan,
                        "its features without Liberty's messaging engine",
                        text ->
                                FEATURE.matcher(text)
                                        .replaceAll(
                                                found -> {
                                                    String name =
                                                            found.group(1) == null
                                                                    ? ""
                                                                    : config.expand(
                                                                            found.group(1).strip());
                                                    List<String> rest =
                                                            features.without(name, ENGINE);
                                                    String line =
                                                            (text.contains("\r\n") ? "\r\n" : "\n")
                                                                    + text.substring(
                                                                                    text
                                                                                                    .lastIndexOf(
                                                                                                            '\n',
                                                                                                            found
                                                                                                                    .start())
                                                                                            + 1,
                                                                                    found.start())
                                                                            .replaceFirst(
                                                                                    "\\S.*", "");
                                                    return Matcher.quoteReplacement(
                                                            rest.contains(name)
                                                                    ? found.group()
                                                                    : rest.stream()
                                                                            .map(
                                                                                    part ->
                                                                                            "<feature>"
                                                                                                    + part
                                                                                                    + "</feature>"
                                                                                                    + line)
                                                                            .collect(
                                                                                    Collectors
                                                                                            .joining(
                                                                                                    "",
                                                                                                    BEGIN
                                                                                                            + found
                                                                                                                    .group()
                                                                                                            + " -->"
                                                                                                            + line,
                                                                                                    END)));
                                                }));
        if (!edited) {
            throw CommandFailure.wrongUse(
                    file
                            + " has a feature with Liberty's messaging engine that cannot be edited; write it as <feature>NAME</feature>");
        }
    }

    static void restore(Path file, Plan plan) throws IOException {
        edit(file, plan, "its former features", text -> EDIT.matcher(text).replaceAll("$1"));
    }

    private static boolean edit(Path file, Plan plan, String purpose, UnaryOperator<String> change)
            throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Charset charset =
                bytes[2] == 0
                        ? StandardCharsets.UTF_16BE
                        : bytes[3] == 0 ? StandardCharsets.UTF_16LE : StandardCharsets.ISO_8859_1;
        return plan.write(
                file, change.apply(new String(bytes, charset)).getBytes(charset), purpose);
    }
}
