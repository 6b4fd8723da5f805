package io.mpreg.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.cli.Main;
import io.mpreg.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs the installer on a server of the test's making, from a release with empty archives. */
abstract class Installations {
    private static final Path SHIPPED = Path.of("../../liberty-config/src/main");

    @TempDir Path folder;
    final Map<String, String> environment = new HashMap<>();

    abstract Path server();

    @BeforeEach
    void unpackTheRelease() throws IOException {
        for (String name :
                List.of(
                        "liberty/messaging/mpreg-jms.xml",
                        "liberty/sessions/mpreg-sessions.xml",
                        "wildfly/module.xml",
                        "wildfly/messaging/module.xml")) {
            write("release/" + name, Files.readString(SHIPPED.resolve(name)));
        }
        for (String name :
                List.of(
                        ".ear",
                        "-api.jar",
                        "-jms.jar",
                        "-jms.rar",
                        "-jcache.jar",
                        "-sessions.jar")) {
            write("release/mpreg" + name, "");
        }
    }

    Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private String run(boolean succeeds, String verb, String... options) {
        List<String> arguments = new ArrayList<>(List.of(verb, server().toString()));
        if (verb.equals("install")) {
            arguments.add("--release=" + folder.resolve("release"));
        }
        arguments.addAll(List.of(options));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int exit =
                Main.run(
                        new Terminal(
                                InputStream.nullInputStream(),
                                out,
                                new PrintStream(out, true, UTF_8),
                                environment,
                                false),
                        arguments.toArray(String[]::new));
        assertThat(exit == 0).as(out.toString(UTF_8)).isEqualTo(succeeds);
        return out.toString(UTF_8);
    }

    String install(String... options) {
        return run(true, "install", options);
    }

    String uninstall() {
        return run(true, "uninstall");
    }

    /** Returns the message of a command that must fail, and change nothing. */
    String refusal(String verb, String... options) throws IOException {
        Map<Path, String> before = files();
        String message = run(false, verb, options);
        assertThat(files()).isEqualTo(before);
        return message;
    }

    Map<Path, String> files() throws IOException {
        Map<Path, String> all = new TreeMap<>();
        try (Stream<Path> walk = Files.walk(server())) {
            for (Path file : walk.filter(Files::isRegularFile).toList()) {
                all.put(file, HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return all;
    }
}
