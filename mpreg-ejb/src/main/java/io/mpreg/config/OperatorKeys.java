package io.mpreg.config;

import io.mpreg.engine.admin.spi.EffectiveSetting;
import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The keys {@code mpreg.metrics.*}, and the values of all keys for display.
 *
 * @param topics {@code mpreg.metrics.topics}: up to 100 topic patterns with metrics of their own.
 *     Each is matched against every message.
 * @param serverNames {@code mpreg.metrics.server-names}: whether Open Liberty's {@code /metrics},
 *     where MPREG's permissions do not apply, shows the names of queues, regions, functions and
 *     patterns. Default: true unless secured.
 * @param readiness {@code mpreg.health.ready}: whether the server is ready only while its node is.
 *     Turn it off where other applications must get requests without MPREG.
 * @param settings all keys, with secrets masked; the source is empty where a key is set
 */
public record OperatorKeys(
        List<TopicPattern> topics,
        boolean serverNames,
        boolean readiness,
        List<EffectiveSetting> settings) {
    private static final int MAX_PATTERNS = 100;

    /** Reads the keys; call it after all others. */
    static OperatorKeys read(ConfigReader keys, AccessSettings access) {
        return new OperatorKeys(
                keys.rules(
                        "mpreg.metrics.topics",
                        List.of(),
                        "at most "
                                + MAX_PATTERNS
                                + " comma-separated topic patterns, such as orders.#, prices.*",
                        OperatorKeys::patterns),
                keys.flag("mpreg.metrics.server-names", !access.secured()),
                keys.flag("mpreg.health.ready", true),
                keys.settings());
    }

    private static List<TopicPattern> patterns(String text) {
        List<TopicPattern> patterns =
                ValueParser.words(text).stream().distinct().sorted().map(TopicPattern::of).toList();
        ValueParser.within(patterns.size(), 0, MAX_PATTERNS);
        return patterns;
    }

    /** Returns the settings with the source of each key that is set. */
    public List<EffectiveSetting> effective(UnaryOperator<String> sources) {
        return settings.stream()
                .map(
                        one ->
                                one.source().isEmpty()
                                        ? new EffectiveSetting(
                                                one.key(),
                                                one.value(),
                                                one.fallback(),
                                                sources.apply(one.key()))
                                        : one)
                .toList();
    }
}
