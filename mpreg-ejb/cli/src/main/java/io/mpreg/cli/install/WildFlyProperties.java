package io.mpreg.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.cli.jms.archive.XmlElement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The system properties that WildFly will have, as far as its files and the environment of this
 * command show them. The arguments of its start are unknown.
 */
final class WildFlyProperties {
    private static final Pattern OPTION = Pattern.compile("-D([\\w.-]+)=[\"']?([^\\s\"']*)");
    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{([^${}:]+)(?::([^${}]*))?}");
    private static final int MAX_EXPANSIONS = 100;

    private final WildFlyConfig config;
    private final Function<String, Optional<String>> environment;
    private final Map<String, String> values = new HashMap<>();

    WildFlyProperties(
            WildFlyConfig config, Path home, Function<String, Optional<String>> environment)
            throws IOException {
        this.config = config;
        this.environment = environment;
        environment.apply("JAVA_OPTS").ifPresent(this::readOptions);
        Path options =
                home.resolve(Processes.WINDOWS ? "bin/standalone.conf.bat" : "bin/standalone.conf");
        if (Files.isReadable(options)) {
            new String(Files.readAllBytes(options), UTF_8)
                    .lines()
                    .filter(line -> !line.matches("(?i)\\s*(#|rem ).*"))
                    .forEach(this::readOptions);
        }
        for (XmlElement property : config.root().within("system-properties")) {
            values.put(property.attribute("name"), expand(property.attribute("value")));
        }
    }

    private void readOptions(String line) {
        OPTION.matcher(line).results().forEach(found -> values.put(found.group(1), found.group(2)));
    }

    private Optional<String> property(String name) {
        return name.startsWith("env.")
                ? environment.apply(name.substring("env.".length()))
                : Optional.ofNullable(values.get(name))
                        .or(
                                () ->
                                        environment.apply(
                                                name.replaceAll("\\W", "_")
                                                        .toUpperCase(Locale.ROOT)));
    }

    /** Replaces the expressions in a text, up to the first that has no value and no default. */
    String expand(String text) {
        String result = text;
        for (int i = 0; i < MAX_EXPANSIONS; i++) {
            Matcher next = EXPRESSION.matcher(result);
            Optional<String> value =
                    next.find()
                            ? Stream.of(next.group(1).split(",", -1))
                                    .flatMap(name -> property(name).stream())
                                    .findFirst()
                                    .or(() -> Optional.ofNullable(next.group(2)))
                            : Optional.empty();
            if (value.isEmpty()) {
                break;
            }
            result = next.replaceFirst(Matcher.quoteReplacement(value.get()));
        }
        return result;
    }

    /** Returns the value of a node's key, which may also be in a config source of the file. */
    Optional<String> key(String name) {
        return property(name)
                .or(
                        () ->
                                config.elements("microprofile-config-smallrye", "property")
                                        .filter(entry -> entry.attribute("name").equals(name))
                                        .map(entry -> expand(entry.attribute("value")))
                                        .findFirst());
    }
}
