package io.mpreg.config;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.queue.spi.OwnerSettings;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueEngineSettings.SendDefaults;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.text.ListText;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The keys of queues and of the journal that keeps them. */
final class QueueKeys {

    private static final Duration NONE = Duration.ZERO;
    private static final Duration SHORT = Duration.ofMillis(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final String EDITION = "edition";
    private static final int MANY = 100_000_000;
    private static final long LARGE = 1L << 50;

    private final ConfigReader keys;

    QueueKeys(ConfigReader keys) {
        this.keys = keys;
    }

    QueueEngineSettings queues(Map<String, QueueSpec> defined, boolean hasWitness) {
        QueueEngineSettings preset = QueueEngineSettings.defaults();
        Optional<Integer> fanOut =
                DroppingLimits.number(
                        keys,
                        "mpreg.queue.max-fan-out",
                        MANY,
                        "drops the copies of a send by topic beyond that number of queues");
        Optional<Integer> deadLetters =
                DroppingLimits.number(
                        keys,
                        "mpreg.queue.max-dead-letters",
                        MANY,
                        "deletes a queue's oldest dead letters beyond that number");
        Optional<Duration> groupTime =
                DroppingLimits.duration(
                        keys,
                        "mpreg.queue.group-time",
                        NONE,
                        YEAR,
                        "deletes a group that has had no consumer for that time, and gives up its messages and the broadcasts that wait as long for an absent consumer");
        Optional<Integer> retries =
                unlessEdition(
                        "mpreg.queue.max-retries",
                        ValueParser.numbers(0, 1_000_000),
                        text -> ValueParser.number(text, 0, 1_000_000));
        Optional<Duration> maxBackoff =
                unlessEdition(
                        "mpreg.queue.max-backoff",
                        ValueParser.durations(NONE, YEAR),
                        text -> ValueParser.duration(text, NONE, YEAR));
        Duration longBackoff =
                keys.duration("mpreg.queue.long-backoff", preset.longBackoff(), NONE, YEAR);
        return new QueueEngineSettings(
                queue(preset.queue(), retries),
                maxBackoff.orElse(preset.maxBackoff()),
                maxBackoff.orElse(longBackoff),
                retries.isPresent(),
                keys.size("mpreg.queue.max-bytes", preset.maxBytes(), 1, LARGE),
                keys.number("mpreg.queue.max-queues", preset.maxQueues(), 1, MANY),
                keys.flag("mpreg.queue.auto-create", preset.autoCreate()),
                keys.number("mpreg.queue.prefetch", preset.prefetch(), 1, MANY),
                fanOut.orElse(preset.maxFanOut()),
                keys.choice("mpreg.queue.no-match", preset.noMatch()),
                keys.size("mpreg.queue.memory", preset.cacheBytes(), 0, LARGE),
                deadLetters.orElse(preset.maxDeadLetters()),
                deadLetters.isPresent(),
                groupTime.orElse(preset.groupTime()),
                groupTime.isPresent(),
                keys.duration("mpreg.queue.quiet-time", preset.quietTime(), NONE, DAY),
                keys.duration("mpreg.queue.unreadable-wait", preset.unreadableWait(), NONE, YEAR),
                new ReplicaSettings(
                        replicas(hasWitness),
                        keys.duration(
                                "mpreg.queue.replace-after",
                                preset.replication().replaceAfter(),
                                NONE,
                                YEAR)),
                new OwnerSettings(
                        keys.rules(
                                "mpreg.queue.park",
                                List.of(),
                                "true, false, or patterns of queue names such as 'orders.#, audit'",
                                QueueKeys::parked),
                        keys.duration(
                                "mpreg.queue.owner-wait",
                                preset.owners().ownerWait(),
                                Duration.ofSeconds(1),
                                Duration.ofMinutes(10)),
                        keys.duration(
                                "mpreg.queue.hand-over-time",
                                preset.owners().handOverTime(),
                                NONE,
                                Duration.ofSeconds(20)),
                        keys.flag("mpreg.queue.exact-depth", preset.owners().exactDepth())),
                new SendDefaults(
                        keys.choice("mpreg.queue.guarantee", preset.sends().guarantee()),
                        keys.choice("mpreg.queue.strategy", preset.sends().strategy())),
                BindingKeys.read(keys),
                defined);
    }

    /* A queue with one copy cannot fail over, so with a witness only a rule makes such a queue. */
    private List<ReplicaSettings.Rule> replicas(boolean hasWitness) {
        String key = "mpreg.queue.replicas";
        List<ReplicaSettings.Rule> given =
                keys.rules(
                        key,
                        List.of(),
                        "auto, 1, 3, 5 or 7, or rules such as 'scratch.#=1, orders.#=3'",
                        QueueKeys::replicaRules);
        if (!hasWitness) {
            return given;
        }
        keys.showDefault(key, "auto");
        return Stream.concat(given.stream(), Stream.of(replicaRule("auto"))).distinct().toList();
    }

    /* The default is a word, so that every value beats the consumer's edition. */
    private <T> Optional<T> unlessEdition(String key, String valid, Function<String, T> parser) {
        Optional<T> value =
                keys.convert(
                        key,
                        Optional.empty(),
                        valid + ", or " + EDITION,
                        text ->
                                text.equalsIgnoreCase(EDITION)
                                        ? Optional.empty()
                                        : Optional.of(parser.apply(text)));
        keys.showDefault(key, EDITION);
        return value;
    }

    private static List<TopicPattern> parked(String text) {
        if (isMistypedFlag(text.toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException(text);
        }
        List<String> words = ValueParser.words(text);
        Optional<Boolean> all = ValueParser.asFlag(String.join(",", words));
        if (all.isPresent()) {
            return all.get() ? List.of(TopicPattern.of("#")) : List.of();
        }
        return words.stream().map(TopicPattern::of).toList();
    }

    /* A queue that really has such a name is written in quotes. */
    private static boolean isMistypedFlag(String word) {
        return word.matches("(en|dis)abled")
                || Stream.of("true", "false")
                        .anyMatch(
                                flag ->
                                        !word.equals(flag)
                                                && Arrays.equals(
                                                        word.chars().sorted().toArray(),
                                                        flag.chars().sorted().toArray()));
    }

    private static List<ReplicaSettings.Rule> replicaRules(String text) {
        return ListText.of(ListText.joinOptions(text)).words().stream()
                .map(QueueKeys::replicaRule)
                .toList();
    }

    private static ReplicaSettings.Rule replicaRule(String text) {
        int equals = text.lastIndexOf('=');
        String number = text.substring(equals + 1);
        return new ReplicaSettings.Rule(
                TopicPattern.of(equals < 0 ? "#" : text.substring(0, equals)),
                number.equalsIgnoreCase("auto")
                        ? ReplicaSettings.AUTO
                        : ReplicaSettings.check(Integer.parseInt(number)));
    }

    /**
     * Reads the defaults of a new queue.
     *
     * <ul>
     *   <li>{@code mpreg.queue.max-depth}: the message limit of a queue. Further sends fail with
     *       {@code MPREG-1429}.
     *   <li>{@code mpreg.queue.max-retries}: the redeliveries before a message becomes a dead
     *       letter. With {@code edition} they are 3, or 19 for a consumer with long retries.
     *   <li>{@code mpreg.queue.ack-timeout}: how long a delivery may stay unacknowledged
     *   <li>{@code mpreg.queue.ttl}: how long a message may wait, or 0 for no limit
     *   <li>{@code mpreg.queue.backoff}: the pause before the first redelivery. It doubles each
     *       time.
     *   <li>{@code mpreg.queue.dedupe}: how duplicates are detected
     *   <li>{@code mpreg.queue.dedupe-window}: how long ids are remembered for deduplication
     *   <li>{@code mpreg.queue.dead-letter}: whether undeliverable messages are kept
     *   <li>{@code mpreg.queue.durability}: where a message is stored when its send completes
     * </ul>
     */
    private QueueSettings queue(QueueSettings preset, Optional<Integer> retries) {
        Duration lifetime =
                keys.duration("mpreg.queue.ttl", preset.timeToLive().orElse(NONE), NONE, YEAR);
        return new QueueSettings(
                preset.type(),
                keys.number("mpreg.queue.max-depth", preset.maxDepth(), 1, MANY),
                retries.orElse(preset.maxRetries()),
                keys.duration("mpreg.queue.ack-timeout", preset.ackTimeout(), SHORT, YEAR),
                lifetime.isZero() ? Optional.empty() : Optional.of(lifetime),
                keys.duration("mpreg.queue.backoff", preset.backoff(), NONE, YEAR),
                keys.choice("mpreg.queue.dedupe", preset.dedupe()),
                keys.duration("mpreg.queue.dedupe-window", preset.dedupeWindow(), SHORT, YEAR),
                keys.flag("mpreg.queue.dead-letter", preset.deadLetter()),
                keys.choice("mpreg.queue.durability", preset.durability()),
                preset.singleActive());
    }

    JournalSettings journal() {
        JournalSettings preset = JournalSettings.defaults();
        int segment =
                keys.intSize(
                        "mpreg.journal.segment-size", preset.segmentBytes(), 64 << 10, 1 << 30);
        long max = keys.size("mpreg.journal.max-bytes", preset.maxBytes(), 0, LARGE);
        try {
            return preset.sizes(segment, max);
        } catch (IllegalArgumentException e) {
            keys.problem("mpreg.journal.segment-size, mpreg.journal.max-bytes: " + e.getMessage());
            return preset;
        }
    }
}
