package io.mpreg.reactive;

import static java.util.stream.Collectors.joining;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.spi.NodeConventions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;

/**
 * The attributes of one channel, and the problems found while reading them. Names and choices are
 * compared without case and punctuation, as environment variables need.
 */
final class Attributes {

    static final List<String> INCOMING =
            List.of(
                    "queue",
                    "topic",
                    "durable",
                    "group",
                    "group.id",
                    "selector",
                    "prefetch",
                    "failure-strategy",
                    "on-slow",
                    "from",
                    "payload-type");

    static final List<String> OUTGOING =
            List.of("queue", "topic", "guarantee", "max-inflight-messages", "max-wait");

    /** The attributes that the specification and the servers read themselves. */
    private static final List<String> SERVER =
            List.of(
                    "connector",
                    "channel-name",
                    "type",
                    "enabled",
                    "broadcast",
                    "merge",
                    "concurrency",
                    "pausable",
                    "initially-paused",
                    "context.service");

    private static final List<String> CONNECTION =
            List.of("url", "host", "port", "user", "username", "password");

    private final String channel;
    private final String description;
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, Boolean> inherited = new HashMap<>();
    private final List<String> problems = new ArrayList<>();

    private Attributes(Config config, String direction, List<String> known) {
        // A server with the attribute 'concurrency' numbers the copies of a channel.
        channel =
                config.getValue(ConnectorFactory.CHANNEL_NAME_ATTRIBUTE, String.class)
                        .replaceFirst("\\$\\d+$", "");
        description = direction + " channel '" + channel + "'";
        Set<String> listed = new TreeSet<>();
        config.getPropertyNames().forEach(listed::add);
        Stream.concat(known.stream(), Stream.of("concurrency"))
                .forEach(name -> read(config, name, listed));
        for (String name : listed) {
            if (find(known, name).isEmpty() && find(SERVER, name).isEmpty()) {
                checkForeign(name, config.getConfigValue(name), known);
            }
        }
    }

    static Attributes incoming(Config config) {
        return new Attributes(config, "incoming", INCOMING);
    }

    static Attributes outgoing(Config config) {
        return new Attributes(config, "outgoing", OUTGOING);
    }

    private void read(Config config, String name, Set<String> listed) {
        Stream.concat(Stream.of(name), listed.stream().filter(any -> bare(any).equals(bare(name))))
                .map(config::getConfigValue)
                .filter(value -> value.getRawValue() != null)
                .reduce((first, next) -> isInherited(first) && !isInherited(next) ? next : first)
                .ifPresent(value -> put(name, value));
    }

    private void put(String name, ConfigValue value) {
        String text = value.getValue();
        if (value.getRawValue().contains("${") && (text == null || text.contains("${"))) {
            problem(name + " = '" + value.getRawValue() + "' cannot be expanded; set its variable");
        } else if (text == null || text.isBlank()) {
            problem(name + " is empty; give it a value, or leave it out");
        } else {
            values.put(name, text.strip());
            inherited.put(name, isInherited(value));
        }
    }

    private void checkForeign(String name, ConfigValue value, List<String> known) {
        Stream<String> all = Stream.of(INCOMING, OUTGOING, SERVER).flatMap(List::stream);
        // The variables of a channel 'orders-in' also begin as those of a channel 'orders' do.
        boolean ofAnotherChannel =
                String.valueOf(value.getSourceName()).toLowerCase(Locale.ROOT).contains("env")
                        && all.anyMatch(any -> bare(name).matches(".+" + bare(any)));
        boolean ofOtherDirection =
                isInherited(value)
                        && (find(INCOMING, name).isPresent() || find(OUTGOING, name).isPresent());
        if (ofAnotherChannel || ofOtherDirection) {
            return;
        }
        Optional<String> kafka = KafkaAttributes.remedy(bare(name));
        if (kafka.isPresent()) {
            problem(name + " is Kafka's; " + kafka.get());
            return;
        }
        problem(
                find(CONNECTION, name).isPresent()
                        ? name
                                + " is no attribute; channels use the application's client, so set mpreg.client.url, mpreg.client.user and mpreg.client.password-file"
                        : name + " is not known; the attributes are " + String.join(", ", known));
    }

    private static boolean isInherited(ConfigValue value) {
        return bare(String.valueOf(value.getName()))
                .startsWith(bare(ConnectorFactory.CONNECTOR_PREFIX));
    }

    private static Optional<String> find(List<String> names, String name) {
        return names.stream().filter(any -> bare(any).equals(bare(name))).findFirst();
    }

    private static String bare(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_. ]", "");
    }

    String channel() {
        return channel;
    }

    /** Returns the channel's direction and name, for messages. */
    String description() {
        return description;
    }

    Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name));
    }

    int number(String name, int standard, int max) {
        String text = values.getOrDefault(name, String.valueOf(standard));
        if (text.matches("\\d{1,9}")
                && Integer.parseInt(text) >= 1
                && Integer.parseInt(text) <= max) {
            return Integer.parseInt(text);
        }
        wrong(name, "use a number from 1 to " + max);
        return standard;
    }

    <E extends Enum<E>> Optional<E> choice(String name, List<E> choices) {
        String text = values.get(name);
        if (text == null) {
            return Optional.empty();
        }
        Optional<E> chosen =
                choices.stream().filter(any -> bare(any.name()).equals(bare(text))).findFirst();
        if (chosen.isEmpty()) {
            wrong(
                    name,
                    choices.stream()
                            .map(any -> any.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                            .collect(joining(", ", "use one of ", "")));
        }
        return chosen;
    }

    /** Returns the queue of a channel without a topic: the attribute, or the channel's name. */
    String queue() {
        String queue = values.getOrDefault("queue", channel);
        check("queue", queue, NodeConventions::checkQueue);
        return queue;
    }

    /** Applies a rule of the node to a value, or to a part of one. */
    void check(String name, String value, Consumer<String> rule) {
        try {
            rule.accept(value);
        } catch (MpregException e) {
            problem(name + " = '" + value + "' is wrong: " + e.getMessage());
        }
    }

    /**
     * Refuses an attribute that cannot act on this channel. A default of the whole connector is
     * meant for the channels on which it can.
     */
    void refuse(String name, String reason) {
        if (values.containsKey(name) && !inherited.getOrDefault(name, false)) {
            problem(name + " " + reason);
        }
    }

    /** Returns whether the channel has a topic and no queue; its own attribute beats a default. */
    boolean isTopic(String remedy) {
        if (!values.containsKey("topic") || !values.containsKey("queue")) {
            return values.containsKey("topic");
        }
        boolean ownTopic = !inherited.getOrDefault("topic", false);
        if (ownTopic != inherited.getOrDefault("queue", false)) {
            problem("queue and topic are both set; " + remedy);
        }
        return ownTopic;
    }

    void wrong(String name, String remedy) {
        problem(name + " = '" + values.get(name) + "' is wrong; " + remedy);
    }

    void problem(String text) {
        problems.add(text);
    }

    /** Fails with all problems, if there is one. */
    void finish() {
        if (!problems.isEmpty()) {
            throw MpregException.of(
                    ErrorCode.BAD_CONFIGURATION,
                    NodeConventions.forLog(description + ": " + String.join(". Also, ", problems)),
                    Map.of("channel", channel, "problems", List.copyOf(problems)));
        }
    }
}
