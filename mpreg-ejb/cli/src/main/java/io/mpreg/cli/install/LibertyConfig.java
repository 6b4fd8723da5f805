package io.mpreg.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.cli.jms.archive.Descriptor;
import io.mpreg.cli.jms.archive.XmlElement;
import io.mpreg.cli.terminal.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The configuration of a Liberty server as the server reads it: drop-ins, includes and variables.
 */
final class LibertyConfig {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^${}]+)}");
    private static final int MAX_EXPANSIONS = 100;

    final Path server;
    final Path home;

    private final Function<String, Optional<String>> process;
    private final Map<String, String> environment = new HashMap<>();
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, String> defaults = new HashMap<>();
    private final Set<Path> files = new LinkedHashSet<>();
    private final List<XmlElement> elements = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<Path> damaged = new ArrayList<>();

    /** Reads a server, given the variables of this process. */
    LibertyConfig(Path server, Path home, Function<String, Optional<String>> process)
            throws IOException {
        this.server = server;
        this.home = home;
        this.process = process;
        Path user = server.resolve("../..").normalize();
        for (Path folder : List.of(home.resolve("etc"), user.resolve("shared"), server)) {
            readEnvironment(folder.resolve("server.env"));
        }
        Map.of(
                        "server.config.dir",
                        server,
                        "server.output.dir",
                        output(),
                        "wlp.install.dir",
                        home,
                        "wlp.user.dir",
                        user,
                        "usr.extension.dir",
                        user.resolve("extension"),
                        "shared.config.dir",
                        user.resolve("shared/config"),
                        "shared.app.dir",
                        user.resolve("shared/apps"),
                        "shared.resource.dir",
                        user.resolve("shared/resources"))
                .forEach((name, path) -> values.put(name, path + "/"));
        values.put("wlp.server.name", String.valueOf(server.getFileName()));
        readProperties(server.resolve("bootstrap.properties"));
        for (String option : lines(server.resolve("jvm.options"))) {
            if (option.startsWith("-D")) {
                assign(option.substring(2), values);
            }
        }
        Path variables = server.resolve("variables");
        for (Path file : isReadable(variables) ? Plan.list(variables, "[^.].*") : List.<Path>of()) {
            if (file.toString().endsWith(".properties")) {
                readProperties(file);
            } else {
                lines(file).stream()
                        .findFirst()
                        .ifPresent(value -> values.put(String.valueOf(file.getFileName()), value));
            }
        }
        for (String place :
                List.of("configDropins/defaults", "server.xml", "configDropins/overrides")) {
            elements.addAll(read(server.resolve(place)));
        }
    }

    /* Files with variables often hold passwords, which only the server's user may read. */
    private boolean isReadable(Path path) {
        if (Files.exists(path) && !Files.isReadable(path)) {
            notes.add(path + " cannot be read, so its variables count as not set");
        }
        return Files.isReadable(path);
    }

    private List<String> lines(Path file) throws IOException {
        return Files.isRegularFile(file) && isReadable(file)
                ? new String(Files.readAllBytes(file), UTF_8).lines().map(String::strip).toList()
                : List.of();
    }

    private static void assign(String line, Map<String, String> to) {
        String[] parts = line.split("=", 2);
        if (parts.length == 2 && !line.startsWith("#")) {
            to.put(parts[0], parts[1].replaceAll("^\"|\"$", ""));
        }
    }

    private void readEnvironment(Path file) throws IOException {
        lines(file).forEach(line -> assign(line, environment));
    }

    private void readProperties(Path file) throws IOException {
        if (Files.isRegularFile(file) && isReadable(file) && files.add(file.toRealPath())) {
            Properties read = new Properties();
            try (InputStream in = Files.newInputStream(file)) {
                read.load(in);
            } catch (IllegalArgumentException e) {
                throw CommandFailure.ofFile(file, e);
            }
            read.stringPropertyNames()
                    .forEach(name -> values.putIfAbsent(name, read.getProperty(name).strip()));
            readProperties(
                    file.resolveSibling(expand(read.getProperty("bootstrap.include", "").strip())));
        }
    }

    /** Returns the top elements of a file or of a folder's files, with those that they include. */
    private List<XmlElement> read(Path path) throws IOException {
        List<XmlElement> found = new ArrayList<>();
        for (Path file : Plan.list(path, "(?i).*\\.xml")) {
            found.addAll(Files.isRegularFile(file) ? read(file) : List.of());
        }
        if (!Files.isRegularFile(path) || !files.add(path.toRealPath())) {
            return found;
        }
        XmlElement root = parse(path);
        if (!root.tag().equals("server")) {
            throw CommandFailure.wrongUse(
                    path + " is no configuration of Liberty: it begins with <" + root.tag() + ">");
        }
        for (XmlElement element : root.children()) {
            if (element.tag().equals("variable")) {
                boolean fixed = element.element().hasAttribute("value");
                (fixed ? values : defaults)
                        .put(
                                element.attribute("name"),
                                element.attribute(fixed ? "value" : "defaultValue"));
            }
            found.addAll(
                    element.tag().equals("include") ? include(path, element) : List.of(element));
        }
        return found;
    }

    /* On a file with CR as line end, an earlier installer's edit is no XML, but can be undone. */
    private XmlElement parse(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        try {
            return Descriptor.read(file, content).root();
        } catch (CommandFailure unreadable) {
            try {
                XmlElement former = Descriptor.read(file, EngineFeatures.restored(content)).root();
                damaged.add(file);
                return former;
            } catch (CommandFailure alsoBefore) {
                throw unreadable;
            }
        }
    }

    private List<XmlElement> include(Path from, XmlElement include) throws IOException {
        String location =
                expand(include.attribute("location"))
                        .replaceFirst("^file:(//)?(/(?=\\w:))?", "")
                        .replace('\\', '/');
        String place = from + " includes " + include.attribute("location");
        boolean optional = Boolean.parseBoolean(expand(include.attribute("optional")));
        if (location.contains("${") || location.matches("\\w\\w+:.*")) {
            String unread = place + ", whose features cannot be read; ";
            String remedy =
                    location.contains("${")
                            ? "set that variable in the environment of this command"
                            : "include a copy for the installation";
            if (!optional) {
                throw CommandFailure.wrongUse(unread + remedy);
            }
            notes.add(unread + "if it has any, " + remedy);
            return List.of();
        }
        Optional<Path> file =
                Stream.of(from.resolveSibling(location), server.resolve(location))
                        .filter(Files::exists)
                        .findFirst();
        if (file.isEmpty() && !optional) {
            throw CommandFailure.wrongUse(
                    place + ", which does not exist; add it, or make the include optional");
        }
        List<XmlElement> included = file.isEmpty() ? List.of() : read(file.get());
        if (include.attribute("onConflict").matches("(?i)replace|ignore")
                && included.stream().anyMatch(element -> element.tag().equals("featureManager"))) {
            throw CommandFailure.wrongUse(
                    place
                            + " with onConflict="
                            + include.attribute("onConflict")
                            + ", which would drop its features or MPREG's; use MERGE");
        }
        return included;
    }

    Optional<String> environment(String name) {
        return Optional.ofNullable(environment.get(name)).or(() -> process.apply(name));
    }

    private Optional<String> variable(String name) {
        String plain = name.replaceAll("\\W", "_");
        return Optional.ofNullable(values.get(name))
                .or(
                        () ->
                                Stream.of(
                                                name.replaceFirst("^env\\.", ""),
                                                plain,
                                                plain.toUpperCase(Locale.ROOT))
                                        .flatMap(spelling -> environment(spelling).stream())
                                        .findFirst())
                .or(() -> Optional.ofNullable(defaults.get(name)));
    }

    /** Replaces the variables in a text, up to the first that is unknown. */
    String expand(String text) {
        String result = text;
        for (int i = 0; i < MAX_EXPANSIONS; i++) {
            Matcher next = VARIABLE.matcher(result);
            Optional<String> value = next.find() ? variable(next.group(1)) : Optional.empty();
            if (value.isEmpty()) {
                break;
            }
            result = next.replaceFirst(Matcher.quoteReplacement(value.get()));
        }
        return result;
    }

    /** Returns the value of a variable. */
    Optional<String> value(String name) {
        return variable(name).map(this::expand);
    }

    /** Returns the content of an element, with its variables replaced. */
    String text(XmlElement element) {
        return expand(element.element().getTextContent().strip());
    }

    /** Returns a sentence for each part that could not be read. */
    List<String> notes() {
        return notes;
    }

    /** Returns the files that are XML only without the installer's edit. */
    List<Path> damaged() {
        return damaged;
    }

    /** Returns the folder of the server's logs and work area. */
    Path output() {
        return environment("WLP_OUTPUT_DIR")
                .map(folder -> server.resolve(folder).resolve(String.valueOf(server.getFileName())))
                .orElse(server);
    }

    /** Returns the top elements of all files. */
    Stream<XmlElement> elements() {
        return elements.stream();
    }

    static Path fileOf(XmlElement element) {
        return Path.of(element.file().name());
    }
}
