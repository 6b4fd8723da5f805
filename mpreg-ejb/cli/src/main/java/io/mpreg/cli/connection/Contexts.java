package io.mpreg.cli.connection;

import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Terminal;
import io.mpreg.wire.text.MalformedTextException;
import io.mpreg.wire.text.SavedText;
import java.io.IOException;
import java.io.StringReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * Named sets of connection options, in {@code mpreg/contexts.properties} of the user's
 * configuration folder. It holds no secrets.
 */
public final class Contexts {
    private static final String DEFAULT = "default";

    private final Path file;
    private final Properties entries = new Properties();

    public Contexts(Terminal terminal) {
        Path home = Path.of(terminal.variable("HOME").orElse(System.getProperty("user.home")));
        file =
                terminal.variable("XDG_CONFIG_HOME")
                        .map(Path::of)
                        .orElse(home.resolve(".config"))
                        .resolve("mpreg/contexts.properties");
        if (Files.exists(file)) {
            try {
                entries.load(new StringReader(SavedText.decode(Files.readAllBytes(file))));
            } catch (IOException | MalformedTextException e) {
                throw CommandFailure.ofFile(file, e);
            }
        }
    }

    /** Returns whether a text has the form of a context's name, which no URL has. */
    static boolean isName(String text) {
        return text.matches("[\\w-]+");
    }

    public List<String> names() {
        return entries.stringPropertyNames().stream()
                .filter(key -> key.endsWith(".url"))
                .map(key -> key.split("\\.")[0])
                .sorted()
                .toList();
    }

    public Optional<String> defaultName() {
        return Optional.ofNullable(entries.getProperty(DEFAULT));
    }

    /** Returns the options of a context, which must exist. */
    public Map<String, String> get(String name) {
        if (!names().contains(name)) {
            throw CommandFailure.wrongUse(
                    "there is no context '"
                            + name
                            + "'; name one of 'mpreg context ls', or a URL such as http://localhost:9080");
        }
        return entries.stringPropertyNames().stream()
                .filter(key -> key.startsWith(name + "."))
                .collect(
                        Collectors.toMap(
                                key -> key.substring(name.length() + 1), entries::getProperty));
    }

    /** Saves a context in place of one with that name. */
    public void put(String name, Map<String, String> options) {
        if (!isName(name)) {
            throw CommandFailure.wrongUse(
                    "the name of a context has letters, digits, - and _ only");
        }
        entries.keySet().removeIf(key -> key.toString().startsWith(name + "."));
        options.forEach((option, value) -> entries.setProperty(name + "." + option, value));
        save();
    }

    /** Makes a context the default. */
    public void use(String name) {
        get(name);
        entries.setProperty(DEFAULT, name);
        save();
    }

    public void remove(String name) {
        get(name).keySet().forEach(option -> entries.remove(name + "." + option));
        entries.remove(DEFAULT, name);
        save();
    }

    private void save() {
        try {
            Path draft =
                    Files.createTempFile(
                            Files.createDirectories(file.getParent()), "contexts", null);
            try (Writer writer = Files.newBufferedWriter(draft)) {
                entries.store(writer, null);
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw CommandFailure.ofFile(file, e);
        }
    }
}
