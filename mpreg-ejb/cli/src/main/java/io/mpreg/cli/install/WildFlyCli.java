package io.mpreg.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs WildFly's own command line on a copy of a configuration. */
final class WildFlyCli {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private WildFlyCli() {}

    /**
     * Returns the content of a configuration after some commands. The server's files stay as they
     * are.
     */
    static byte[] edit(Path home, Path configuration, List<String> commands) throws IOException {
        Path base = Files.createTempDirectory("mpreg-install");
        try {
            Path copies = Files.createDirectory(base.resolve("configuration"));
            for (Path file : Plan.list(Plan.folderOf(configuration), ".*")) {
                if (Files.isRegularFile(file) && Files.isReadable(file)) {
                    Files.copy(file, copies.resolve(file.getFileName()));
                }
            }
            Path edited =
                    Files.write(
                            copies.resolve("mpreg-edited.xml"), Files.readAllBytes(configuration));
            Files.writeString(
                    base.resolve("edit.cli"),
                    "embed-server --server-config=mpreg-edited.xml --std-out=echo\n"
                            + String.join("\n", commands)
                            + "\nstop-embedded-server\n");
            run(home, base);
            return Files.readAllBytes(edited);
        } finally {
            Plan.delete(base);
        }
    }

    private static void run(Path home, Path base) throws IOException {
        Path log = base.resolve("cli.out");
        List<String> command =
                Processes.WINDOWS
                        ? List.of(home.resolve("bin/jboss-cli.bat").toString(), "--file=edit.cli")
                        : List.of(
                                "sh",
                                home.resolve("bin/jboss-cli.sh").toString(),
                                "--file=edit.cli");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(base.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment()
                .putAll(
                        Map.of(
                                "JBOSS_HOME",
                                home.toString(),
                                "JAVA_HOME",
                                System.getProperty("java.home"),
                                "NOPAUSE",
                                "true"));
        builder.environment()
                .merge(
                        "JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1 -Djboss.server.base.dir=.",
                        (given, own) ->
                                Stream.of(given.split("\\s+", -1))
                                        .filter(
                                                option ->
                                                        option.startsWith("-D")
                                                                && !option.startsWith(
                                                                        "-Djboss.server."))
                                        .collect(Collectors.joining(" ", "", " " + own)));
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
                List<String> lines =
                        new String(Files.readAllBytes(log), UTF_8)
                                .replaceAll("\\e\\[\\d*m", "")
                                .lines()
                                .map(String::strip)
                                .filter(
                                        line ->
                                                !line.matches(
                                                        "|at .*|.* (INFO|WARN) .*|.*\"success\".*"))
                                .limit(12)
                                .toList();
                throw CommandFailure.of(
                        ErrorCode.BAD_CONFIGURATION.id(),
                        "nothing was changed, because jboss-cli has failed. If the configuration needs system properties, put them in JAVA_OPTS: "
                                + String.join(" ", lines));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandFailure.of(e);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
