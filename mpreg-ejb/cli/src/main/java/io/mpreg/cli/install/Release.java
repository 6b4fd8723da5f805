package io.mpreg.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.cli.terminal.CommandFailure;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files to install, by their names in the unpacked release. A built clone has them elsewhere.
 */
record Release(Path folder) {
    private static final Map<String, String> MODULES =
            Map.of(
                    "mpreg.ear",
                    "mpreg-ear",
                    "mpreg-api.jar",
                    "mpreg-api",
                    "mpreg-jms.jar",
                    "mpreg-api/jms",
                    "mpreg-jms.rar",
                    "mpreg-api/rar",
                    "mpreg-jcache.jar",
                    "mpreg-api/jcache",
                    "mpreg-sessions.jar",
                    "mpreg-api/sessions");

    /** Returns the release or the clone that this command is in. */
    static Release own() {
        Path jar =
                Path.of(
                        URI.create(
                                Release.class
                                        .getProtectionDomain()
                                        .getCodeSource()
                                        .getLocation()
                                        .toString()));
        Release clone = new Release(jar.resolveSibling("../../..").normalize());
        return jar.resolveSibling(".").normalize().endsWith("target") && clone.isClone()
                ? clone
                : new Release(jar.resolveSibling("..").normalize());
    }

    private boolean isClone() {
        return Files.isDirectory(folder.resolve("liberty-config"));
    }

    byte[] bytes(String name) throws IOException {
        Path file = folder.resolve(isClone() ? built(name) : name);
        if (!Files.isRegularFile(file)) {
            throw CommandFailure.wrongUse(
                    file
                            + " is missing; "
                            + (isClone()
                                    ? "build the project"
                                    : "name the unpacked release with --release"));
        }
        return Files.readAllBytes(file);
    }

    /** Returns the repository that a new project must name, or none after {@code mvn install}. */
    Optional<URI> repository(String version) throws IOException {
        Path found =
                folder.resolve(isClone() ? "mpreg-ear/release/target/mpreg-" + version : "")
                        .resolve("repository");
        if (Files.isDirectory(found)) {
            return Optional.of(found.toUri());
        }
        if (!isClone()) {
            throw CommandFailure.wrongUse(
                    found + " is missing; use the command of the release, or give --repository");
        }
        if (!isInstalled(version)) {
            throw CommandFailure.wrongUse(
                    "MPREG "
                            + version
                            + " is not in your local Maven repository; run 'mvn install -DskipTests' in "
                            + folder
                            + ", or give --repository");
        }
        return Optional.empty();
    }

    private boolean isInstalled(String version) throws IOException {
        Path note = folder.resolve("mpreg-ear/installer/target/local-repository.txt");
        if (!Files.isRegularFile(note)) {
            return false;
        }
        Path group = Path.of(Files.readString(note), "io", "mpreg");
        // Maven installs the installer after all other artifacts that a project needs.
        return Stream.of("mpreg-bom", "mpreg-installer")
                .map(name -> group.resolve(Path.of(name, version, name + "-" + version + ".pom")))
                .allMatch(Files::isRegularFile);
    }

    static String version() {
        return Release.class.getPackage().getImplementationVersion();
    }

    String text(String name) throws IOException {
        return new String(bytes(name), UTF_8).replaceAll("\r\n?", "\n");
    }

    private static String built(String name) {
        String module = MODULES.get(name);
        return module == null
                ? "liberty-config/src/main/" + name
                : module + "/target/" + name.replace(".jar", "-" + version() + ".jar");
    }
}
