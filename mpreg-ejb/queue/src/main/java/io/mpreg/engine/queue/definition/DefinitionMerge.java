package io.mpreg.engine.queue.definition;

import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueType;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueBindings;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rule for two queues of one name that were made apart. The result has the groups and bindings
 * of both, and the home of the one whose fixed settings apply. A setting that somebody has chosen
 * wins against a default, and the lower limit of the deliveries against the higher. If either is a
 * stream, so is the result, unless that would cost replicas. It ends when it is unused only if both
 * do.
 *
 * @param defaults the settings of a queue that a send creates
 */
record DefinitionMerge(QueueSettings defaults) implements DefinitionKind.Merger {
    @Override
    public byte[] merge(Definition present, Definition arriving) {
        QueueDefinition one = QueueDefinition.of(present.value());
        QueueDefinition other = QueueDefinition.of(arriving.value());
        if (!Collections.disjoint(present.ids(), arriving.ids())) {
            // The definitions share an id, so they are two versions of one queue, and neither is
            // known to be newer. Combine them without ranking: the one that the registry already
            // has ('present') is passed to join() as the winner.
            return join(one, other, false)
                    .asTentative(one.tentative() && other.tentative())
                    .toBytes();
        }
        return (rank(other) > rank(one) ? join(other, one, true) : join(one, other, true))
                .toBytes();
    }

    /*
     * Ranks a definition for a merge; the higher one wins. The number of replicas counts most, so
     * that no message ends up with fewer replicas than it was confirmed with.
     */
    private int rank(QueueDefinition queue) {
        QueueSettings settings = queue.settings();
        boolean chosen =
                settings.type() != defaults.type()
                        || settings.durability() != defaults.durability()
                        || settings.singleActive() != defaults.singleActive();
        return 8 * settings.replicas()
                + (settings.isStream() ? 4 : 0)
                + (chosen ? 2 : 0)
                + (QueueArguments.changed(settings, defaults).equals(defaults) ? 0 : 1);
    }

    private QueueDefinition join(QueueDefinition winner, QueueDefinition loser, boolean inherit) {
        if (winner.subscription().isPresent() && loser.subscription().isPresent()) {

            return winner.withSubscription(one -> one.covering(loser.subscription().get()));
        }
        Map<List<String>, QueueBinding> bindings = new LinkedHashMap<>();
        Stream.concat(winner.bindings().stream(), loser.bindings().stream())
                .forEach(binding -> bindings.putIfAbsent(binding.patterns(), binding));
        return winner.with(retaining(winner.settings(), loser.settings()))
                .withOwnRetries(winner.ownRetries() || loser.ownRetries())
                .withAuto(winner.auto() && (loser.auto() || loser.settings().replicas() == 1))
                .withGroups(loser.groups(), inherit)
                .withBindings(QueueBindings.withinLimits(bindings.values()));
    }

    /*
     * Takes both retention limits from the same definition. The time of one with the size of the
     * other could retain less than either stream did.
     */
    private QueueSettings retaining(QueueSettings one, QueueSettings other) {
        boolean canRetain =
                one.type() != QueueType.PRIORITY && one.durability() != Durability.MEMORY;
        QueueSettings limits = one.isStream() || !canRetain ? one : other;
        return settings(one, other).withRetention(limits.retainTime(), limits.retainBytes());
    }

    private QueueSettings settings(QueueSettings one, QueueSettings other) {
        return new QueueSettings(
                        one.type(),
                        chosen(one, other, QueueSettings::maxDepth),
                        chosen(one, other, QueueSettings::maxRetries),
                        chosen(one, other, QueueSettings::ackTimeout),
                        chosen(one, other, QueueSettings::timeToLive),
                        chosen(one, other, QueueSettings::backoff),
                        chosen(one, other, QueueSettings::dedupe),
                        chosen(one, other, QueueSettings::dedupeWindow),
                        chosen(one, other, QueueSettings::deadLetter),
                        one.durability(),
                        one.singleActive(),
                        chosen(one, other, QueueSettings::delay),
                        one.replicas())
                .withThrottle(
                        DoubleStream.concat(
                                        one.ratePerSecond().stream(),
                                        other.ratePerSecond().stream())
                                .min(),
                        IntStream.concat(one.maxInFlight().stream(), other.maxInFlight().stream())
                                .min())
                .withUnusedTimeout(
                        one.unusedTimeout()
                                .flatMap(
                                        time ->
                                                other.unusedTimeout()
                                                        .map(more -> longer(time, more))));
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    private <T> T chosen(
            QueueSettings one, QueueSettings other, Function<QueueSettings, T> setting) {
        return setting.apply(setting.apply(one).equals(setting.apply(defaults)) ? other : one);
    }
}
