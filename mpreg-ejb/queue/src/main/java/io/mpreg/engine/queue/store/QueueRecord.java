package io.mpreg.engine.queue.store;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.queue.spi.FunctionTerms;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.SubscriptionLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The record format of a queue definition. */
final class QueueRecord {
    /** The version of a function's queue. It has the fields of {@link #SUBSCRIPTION} too. */
    private static final int FUNCTION = 9;

    /**
     * The version of a queue that ends when it is unused, which an older node must not ignore. It
     * has the fields of {@link #SELECTING} too.
     */
    private static final int ENDING = 8;

    /** The version with a durable name that has a selector, which an older node must not ignore. */
    private static final int SELECTING_SUBSCRIPTION = 7;

    /**
     * The version with selectors of bindings, which an older node must not ignore. It has the
     * fields of {@link #THROTTLED} too.
     */
    private static final int SELECTING = 6;

    /**
     * The version with limits of the deliveries, which an older node must not ignore. It has the
     * fields of a stream too.
     */
    private static final int THROTTLED = 5;

    /** The version with a durable name. Only its queue has it, so that an older node refuses it. */
    private static final int SUBSCRIPTION = 4;

    /** The version with a retention. Only streams have it, so that an older node refuses them. */
    private static final int STREAM = 3;

    private static final int VERSION = 2;

    /** The version without a delay. */
    private static final int EARLIER = 1;

    private QueueRecord() {}

    static byte[] write(StoredQueue queue) {
        QueueSettings s = queue.settings();
        int version = version(queue);
        FieldWriter out =
                new FieldWriter()
                        .bits8(version)
                        .number(queue.number())
                        .text(queue.name())
                        .bits8(queue.paused() ? 1 : 0)
                        .text(s.type().name())
                        .number(s.maxDepth())
                        .number(s.maxRetries())
                        .number(s.ackTimeout().toMillis())
                        .number(s.timeToLive().map(Duration::toMillis).orElse(-1L))
                        .number(s.backoff().toMillis())
                        .text(s.dedupe().name())
                        .number(s.dedupeWindow().toMillis())
                        .bits8(s.deadLetter() ? 1 : 0)
                        .text(s.durability().name())
                        .bits8(s.singleActive() ? 1 : 0)
                        .number(s.delay().toMillis());
        if (s.isStream() || s.isThrottled() || selects(version)) {
            out.number(s.retainTime().map(Duration::toMillis).orElse(-1L))
                    .number(s.retainBytes().orElse(-1));
        }
        if (s.isThrottled() || selects(version)) {
            out.bits64(Double.doubleToLongBits(s.ratePerSecond().orElse(0)))
                    .number(s.maxInFlight().orElse(0));
        }
        s.unusedTimeout().ifPresent(time -> out.number(time.toMillis()));
        queue.subscription().ifPresent(subscription -> write(out, subscription));
        out.number(queue.groups().size());
        for (StoredQueue.StoredGroup group : queue.groups()) {
            out.bits8(group.bit()).text(group.name());
        }
        out.number(queue.bindings().size());
        for (QueueBinding binding : queue.bindings()) {
            out.text(String.join(" ", binding.patterns()))
                    .number(binding.priority())
                    .number(binding.weight())
                    .bits8(binding.enabled() ? 1 : 0);
            if (selects(version)) {
                out.text(binding.selector());
            }
        }
        // Earlier releases stop reading here, so the following fields need no new format version.
        boolean hasTransit =
                queue.ownRetries() || !queue.transit().equals(StoredQueue.Transit.NONE);
        boolean extended =
                hasTransit
                        || queue.id() != 0
                        || queue.created() != 0
                        || !queue.movedTo().isEmpty()
                        || queue.bindings().stream()
                                .anyMatch(
                                        binding ->
                                                binding.guarantee().isPresent() || binding.all());
        if (extended || !queue.owner().isEmpty()) {
            out.text(queue.owner());
        }
        if (extended) {
            queue.bindings().forEach(binding -> out.text(binding.guarantee().map(Guarantee::name)));
            out.number(queue.created()).text(queue.movedTo()).number(queue.id());
        }
        if (hasTransit || queue.bindings().stream().anyMatch(QueueBinding::all)) {
            queue.bindings().forEach(binding -> out.bits8(binding.all() ? 1 : 0));
        }
        if (hasTransit) {
            out.text(queue.transit().stage().name()).bits64(queue.transit().attempt());
        }
        if (queue.ownRetries()) {
            out.bits8(1);
        }
        return out.toBytes();
    }

    static StoredQueue read(ByteBuffer record) {
        FieldReader in = new FieldReader(record);
        int version = in.bits8();
        if (version < EARLIER || version > FUNCTION) {
            FieldReader.checkVersion("queue", version, FUNCTION);
        }
        int number = (int) in.number();
        String name = in.text();
        boolean paused = in.bits8() != 0;
        QueueType type = QueueType.valueOf(in.text());
        int maxDepth = (int) in.number();
        int maxRetries = (int) in.number();
        Duration ackTimeout = Duration.ofMillis(in.number());
        long life = in.number();
        QueueSettings settings =
                new QueueSettings(
                        type,
                        maxDepth,
                        maxRetries,
                        ackTimeout,
                        life < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(life)),
                        Duration.ofMillis(in.number()),
                        Dedupe.valueOf(in.text()),
                        Duration.ofMillis(in.number()),
                        in.bits8() != 0,
                        Durability.valueOf(in.text()),
                        in.bits8() != 0,
                        Duration.ofMillis(version == EARLIER ? 0 : in.number()));
        if (version == STREAM || version == THROTTLED || selects(version)) {
            long time = in.number();
            long bytes = in.number();
            settings =
                    settings.withRetention(
                            time < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(time)),
                            bytes < 0 ? OptionalLong.empty() : OptionalLong.of(bytes));
        }
        if (version == THROTTLED || selects(version)) {
            double rate = Double.longBitsToDouble(in.bits64());
            int inFlight = (int) in.number();
            settings =
                    settings.withThrottle(
                            rate == 0 ? OptionalDouble.empty() : OptionalDouble.of(rate),
                            inFlight == 0 ? OptionalInt.empty() : OptionalInt.of(inFlight));
        }
        if (version == ENDING) {
            settings = settings.withUnusedTimeout(Optional.of(Duration.ofMillis(in.number())));
        }
        Optional<QueueSubscription> subscription =
                version == SUBSCRIPTION || version == FUNCTION || version == SELECTING_SUBSCRIPTION
                        ? Optional.of(subscription(in, version, settings))
                        : Optional.empty();
        List<StoredQueue.StoredGroup> groups = new ArrayList<>();
        for (long i = in.number(); i > 0; i--) {
            groups.add(new StoredQueue.StoredGroup(in.bits8(), in.optionalText()));
        }
        List<QueueBinding> bindings = new ArrayList<>();
        for (long i = in.number(); i > 0; i--) {
            List<String> patterns = List.of(in.text().split(" "));
            int priority = (int) in.number();
            int weight = (int) in.number();
            QueueBinding binding =
                    new QueueBinding(name, patterns, priority, weight, in.bits8() != 0);
            bindings.add(
                    selects(version) ? binding.selector(in.optionalText().orElse("")) : binding);
        }
        String owner = in.hasMore() ? in.text() : "";
        if (!in.hasMore()) {
            return new StoredQueue(number, name, settings, paused, groups, bindings, owner)
                    .withSubscription(subscription);
        }
        bindings.replaceAll(
                binding ->
                        in.optionalText()
                                .map(text -> binding.guarantee(Guarantee.valueOf(text)))
                                .orElse(binding));
        long created = in.number();
        String movedTo = in.text();
        long id = in.hasMore() ? in.number() : 0;
        if (in.hasMore()) {
            bindings.replaceAll(binding -> binding.all(in.bits8() != 0));
        }
        return new StoredQueue(
                number,
                name,
                settings,
                paused,
                groups,
                bindings,
                owner,
                created,
                movedTo,
                id,
                subscription,
                in.hasMore()
                        ? new StoredQueue.Transit(
                                StoredQueue.Transit.Stage.valueOf(in.text()), in.bits64())
                        : StoredQueue.Transit.NONE,
                in.hasMore() && in.bits8() != 0);
    }

    private static boolean selects(int version) {
        return version == SELECTING || version == ENDING;
    }

    private static int version(StoredQueue queue) {
        if (queue.subscription().filter(QueueSubscription::ofFunction).isPresent()) {
            return FUNCTION;
        }
        if (queue.subscription().isPresent()) {
            return queue.subscription().get().selector().isEmpty()
                    ? SUBSCRIPTION
                    : SELECTING_SUBSCRIPTION;
        }
        if (queue.settings().unusedTimeout().isPresent()) {
            return ENDING;
        }
        if (queue.bindings().stream().anyMatch(binding -> binding.selector().isPresent())) {
            return SELECTING;
        }
        if (queue.settings().isThrottled()) {
            return THROTTLED;
        }
        return queue.settings().isStream() ? STREAM : VERSION;
    }

    private static void write(FieldWriter out, QueueSubscription subscription) {
        out.text(subscription.owner())
                .text(subscription.name())
                .number(subscription.patterns().size());
        subscription.patterns().forEach(out::text);
        out.number(subscription.filter().size());
        // Sorted, because the registry compares definitions by their bytes.
        new TreeMap<>(subscription.filter()).forEach((name, value) -> out.text(name).text(value));
        if (!subscription.selector().isEmpty()) {
            out.text(subscription.selector());
        }
        SubscriptionLimits limits = subscription.limits();
        out.text(subscription.onSlow().name())
                .text(subscription.keyHeader())
                .text(subscription.node())
                .number(limits.bytes())
                .number(limits.buffer())
                .number(limits.bufferBytes())
                .text(limits.durability().name());
        subscription
                .function()
                .ifPresent(terms -> out.text(terms.resultTopic()).number(terms.perUser()));
    }

    private static QueueSubscription subscription(
            FieldReader in, int version, QueueSettings settings) {
        String owner = in.text();
        String name = in.text();
        List<String> patterns = new ArrayList<>();
        for (long i = in.number(); i > 0; i--) {
            patterns.add(in.text());
        }
        Map<String, String> filter = new HashMap<>();
        for (long i = in.number(); i > 0; i--) {
            filter.put(in.text(), in.text());
        }
        return new QueueSubscription(
                owner,
                name,
                patterns,
                filter,
                version == SELECTING_SUBSCRIPTION ? in.text() : "",
                SlowConsumerPolicy.valueOf(in.text()),
                in.optionalText(),
                in.text(),
                new SubscriptionLimits(
                        settings.maxDepth(),
                        in.number(),
                        (int) in.number(),
                        in.number(),
                        Durability.valueOf(in.text()),
                        settings.dedupeWindow()),
                version == FUNCTION
                        ? Optional.of(new FunctionTerms(in.optionalText(), (int) in.number()))
                        : Optional.empty());
    }
}
