package io.mpreg.reactive;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Value;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.spi.NodeConventions;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * The checked attributes of an incoming channel.
 *
 * @param description the channel's direction and name, for messages
 * @param type the type that payloads are converted to
 * @param prefetch the most messages that are fetched ahead; of a queue, also unsettled ones
 */
record IncomingSettings(String description, Origin origin, Type type, int prefetch) {

    private static final int DEFAULT_PREFETCH = 256;

    /** The place from which a channel gets its messages. */
    sealed interface Origin {}

    /** A queue, with the binding of a durable name. */
    record FromQueue(
            ConsumerSpec consumer, Optional<QueueBinding> binding, FailureStrategy onFailure)
            implements Origin {}

    /** A subscription that stores nothing. */
    record FromTopics(SubscriptionSpec subscription) implements Origin {}

    /** The fate of a rejected message of a queue. */
    enum FailureStrategy {
        RETRY,
        DEAD_LETTER
    }

    /**
     * Reads a channel.
     *
     * @param consumed the payload types that the consumers of a channel ask for, by its name
     */
    static IncomingSettings read(Config config, Function<String, Set<Type>> consumed) {
        Attributes attributes = Attributes.incoming(config);
        Origin origin;
        if (!attributes.isTopic("keep one. To collect a topic in a queue, name that in durable")) {
            attributes.refuse(
                    "group.id",
                    "needs a topic; Kafka takes the channel's name, so set topic here and on the sending channel");
            origin = queue(attributes);
        } else if (attributes.text("durable").isPresent()) {
            attributes.refuse("group.id", "says the same as durable; keep one");
            origin = durable(attributes, attributes.text("durable").orElseThrow());
        } else if (attributes.text("group.id").isPresent()) {
            // A group of Kafka has a position in each topic.
            origin =
                    durable(
                            attributes,
                            NodeConventions.escape(
                                    attributes.text("group.id").orElseThrow()
                                            + "@"
                                            + String.join(
                                                    "+",
                                                    new TreeSet<>(List.of(patterns(attributes))))));
        } else {
            origin = topics(attributes);
        }
        IncomingSettings settings =
                new IncomingSettings(
                        attributes.description(),
                        origin,
                        type(attributes, consumed.apply(attributes.channel())),
                        attributes.number("prefetch", DEFAULT_PREFETCH, PullConsumer.MAX_TAKE));
        attributes.finish();
        return settings;
    }

    private static Origin queue(Attributes attributes) {
        attributes.refuse("durable", "needs a topic; a queue keeps its messages anyway");
        ConsumerSpec spec = ConsumerSpec.of(attributes.queue());
        spec = attributes.text("group").map(spec::group).orElse(spec);
        spec = attributes.text("selector").map(spec::selector).orElse(spec);
        spec =
                attributes
                        .choice(
                                "from",
                                List.of(StreamPosition.Kind.FIRST, StreamPosition.Kind.NEXT))
                        .map(kind -> new StreamPosition(kind, 0))
                        .map(spec::from)
                        .orElse(spec);
        return stored(attributes, spec, Optional.empty());
    }

    private static Origin durable(Attributes attributes, String queue) {
        attributes.check("durable", queue, NodeConventions::checkQueue);
        attributes.refuse(
                "group",
                "contradicts durable; channels with one durable name share its messages already");
        attributes.refuse("from", "needs a stream, which the attribute queue names");
        QueueBinding binding = QueueBinding.of(queue, patterns(attributes)).all(true);
        return stored(
                attributes,
                ConsumerSpec.of(queue),
                Optional.of(attributes.text("selector").map(binding::selector).orElse(binding)));
    }

    private static Origin stored(
            Attributes attributes, ConsumerSpec spec, Optional<QueueBinding> binding) {
        attributes.refuse("on-slow", "needs a topic without durable; a queue drops nothing");
        return new FromQueue(
                spec,
                binding,
                attributes
                        .choice("failure-strategy", List.of(FailureStrategy.values()))
                        .orElse(FailureStrategy.RETRY));
    }

    private static Origin topics(Attributes attributes) {
        attributes.refuse("failure-strategy", "needs a queue or durable; a topic repeats nothing");
        attributes.refuse("from", "needs a stream, which the attribute queue names");
        SubscriptionSpec spec = SubscriptionSpec.of(patterns(attributes));
        Optional<String> group = attributes.text("group");
        if (group.isPresent()) {
            spec = spec.group(group.get(), GroupChoice.ROUND_ROBIN);
        } else if (!attributes.text("concurrency").orElse("1").equals("1")) {
            attributes.problem(
                    "concurrency would deliver each message of a topic several times; set group or durable");
        }
        spec = attributes.text("selector").map(spec::selector).orElse(spec);
        return new FromTopics(
                attributes
                        .choice(
                                "on-slow",
                                List.of(
                                        SlowConsumerPolicy.DROP_OLDEST,
                                        SlowConsumerPolicy.DROP_NEWEST,
                                        SlowConsumerPolicy.BLOCK))
                        .map(spec::onSlow)
                        .orElse(spec));
    }

    private static String[] patterns(Attributes attributes) {
        String[] patterns =
                Stream.of(attributes.text("topic").orElseThrow().split("\\s*,\\s*", -1))
                        .distinct()
                        .toArray(String[]::new);
        Stream.of(patterns)
                .forEach(
                        pattern ->
                                attributes.check("topic", pattern, NodeConventions::checkPattern));
        return patterns;
    }

    private static Type type(Attributes attributes, Set<Type> consumed) {
        Optional<String> named = attributes.text("payload-type");
        if (named.isPresent()) {
            return named(attributes, named.get(), consumed);
        }
        List<Type> wanted = consumed.stream().filter(type -> type != Object.class).toList();
        if (wanted.size() > 1 || !wanted.stream().allMatch(IncomingSettings::isConcrete)) {
            attributes.problem(
                    "its consumers take "
                            + wanted.stream().map(Type::getTypeName).sorted().toList()
                            + ", which is not one known type; name a class in payload-type");
        }
        return wanted.isEmpty() ? Object.class : wanted.get(0);
    }

    private static Type named(Attributes attributes, String name, Set<Type> consumed) {
        try {
            Class<?> type =
                    Class.forName(name, false, Thread.currentThread().getContextClassLoader());
            for (Type wanted : consumed) {
                if (wanted instanceof Class<?> plain
                        && !plain.isPrimitive()
                        && !plain.isAssignableFrom(type)) {
                    attributes.wrong("payload-type", "a consumer takes " + plain.getTypeName());
                }
            }
            return type;
        } catch (ClassNotFoundException | LinkageError e) {
            attributes.wrong(
                    "payload-type",
                    "the application has no such class. A nested one is written as shop.Orders$Line");
            return Object.class;
        }
    }

    private static boolean isConcrete(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Stream.of(generic.getActualTypeArguments())
                    .allMatch(IncomingSettings::isConcrete);
        }
        if (type instanceof GenericArrayType array) {
            return isConcrete(array.getGenericComponentType());
        }
        return type instanceof Class<?> || type instanceof WildcardType;
    }

    /** Returns whether the channel hears publications only once it has reached its node. */
    boolean hearsTopics() {
        return !(origin instanceof FromQueue queue) || queue.binding().isPresent();
    }

    /**
     * Converts a payload to the channel's type.
     *
     * @throws RuntimeException if it does not fit, or is null, which no stream can carry
     */
    Object convert(Value value) {
        Object payload;
        try {
            payload = type == byte[].class ? value.payload().bytes().clone() : value.as(type);
        } catch (LinkageError | StackOverflowError e) {
            throw MpregException.of(
                    ErrorCode.CONVERSION,
                    "the payload cannot become a " + type.getTypeName() + ": " + e,
                    Map.of(),
                    e);
        }
        if (payload == null) {
            throw MpregException.of(
                    ErrorCode.CONVERSION, "null cannot become a " + type.getTypeName());
        }
        return payload;
    }
}
