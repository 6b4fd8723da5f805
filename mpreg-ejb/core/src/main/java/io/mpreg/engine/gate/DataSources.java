package io.mpreg.engine.gate;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.queue.TopicQueues;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawPaths;
import io.mpreg.wire.name.SegmentEscape;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Traces copied data to the queue, region, function or topic that they come from, so that a copy
 * needs the same right as its source.
 */
public final class DataSources {
    private static final String TOPIC_QUEUES = TopicQueues.name("");
    private static final RawPaths UNPARSED = RawPaths.of("payload", "value", "values", "result");

    private static final Pattern REGION_EVENTS =
            Pattern.compile(
                    "mpreg\\.cache\\.(?:changes|events|invalidation)\\.([^.*#]+)(?:\\..*)?");

    private DataSources() {}

    /**
     * Returns whether an event must not reach a caller at all, because its topic and headers show a
     * key of a forbidden region.
     */
    public static boolean hidesEvent(Permissions reader, TopicName topic, Headers headers) {
        String region =
                topic.value().startsWith("mpreg.cache.") ? headers.values().get("region") : null;
        return region != null && !reader.allows(Action.CACHE_READ, region);
    }

    /** Returns the region whose entries a pattern follows; empty unless it names exactly one. */
    public static Optional<String> followedRegion(TopicPattern pattern) {
        Matcher events = REGION_EVENTS.matcher(pattern.value());
        try {
            return events.matches()
                    ? Optional.of(SegmentEscape.text(events.group(1)))
                    : Optional.empty();
        } catch (MpregRequestException noRegion) {
            return Optional.empty();
        }
    }

    /** Returns whether a caller may read the payload of an event below {@code mpreg.}. */
    public static boolean readsEvent(
            Permissions reader, TopicName topic, Headers headers, Payload payload) {
        String name = topic.value();
        if (!reader.allows(Action.SUBSCRIBE, name)) {
            return false;
        }
        String user = reader.caller().principal();
        boolean own = !user.isEmpty() && user.equals(headers.values().get(Headers.PRINCIPAL));
        if (name.startsWith("mpreg.queue.")) {
            return own || readsSource(reader, Action.BROWSE, payload, "queue");
        }
        if (name.startsWith("mpreg.cache.")) {
            String region = headers.get("region").orElse("");
            return (name.startsWith(Taxonomy.ENTRY_EVENTS) || reader.madeRegion(region))
                    ? reader.reads(Action.CACHE_READ, region)
                    : readsSource(reader, Action.CACHE_READ, payload, "region");
        }
        if (name.startsWith("mpreg.monitoring.")
                && field(payload, "subjectKind").filter("queue"::equals).isPresent()) {
            return reader.oversees()
                    && field(payload, "subject").filter(reader::seesQueue).isPresent();
        }
        if (name.startsWith("mpreg.rpc.")) {
            if (reader.overseesAllCalls() || (own && reader.grant(Action.CALL).isTotal())) {
                return true;
            }
            return (own || reader.oversees())
                    && field(payload, "function").map(reader::seesFunction).orElse(own);
        }
        return own || reader.oversees();
    }

    /** Returns whether a caller may see an event of a timeline. */
    public static boolean readsEvent(Permissions reader, MonitorEvent event) {
        String queue = event.details().get("queue");
        String function = event.details().get("function");
        return switch (event.system()) {
            case QUEUE -> queue == null || reader.allows(Action.BROWSE, queue);
            case RPC -> function == null || reader.seesFunction(function);
            case CACHE -> reader.allows(Action.CACHE_READ, event.trackingId().split(":", 2)[0]);
            case PUBSUB ->
                    event.topic().map(topic -> reader.allows(Action.SUBSCRIBE, topic)).orElse(true);
            case FEDERATION -> readsCrossing(reader, event.details());
            default -> reader.oversees();
        };
    }

    /** Returns whether a caller may know the name in the details of a federation event. */
    public static boolean readsCrossing(Permissions reader, Map<String, String> details) {
        String name = details.getOrDefault("name", "");
        return switch (details.getOrDefault("kind", "")) {
            case "PUBSUB" -> reader.allows(Action.SUBSCRIBE, name);
            case "RPC" -> reader.seesFunction(name);
            case "QUEUE" -> reader.allows(Action.BROWSE, name);
            case "CACHE" -> reader.allows(Action.CACHE_READ, name);
            default -> reader.oversees();
        };
    }

    private static boolean readsSource(
            Permissions reader, Action action, Payload payload, String field) {
        return (reader.oversees() || reader.grant(action).source() == Grant.Source.RULES)
                && field(payload, field).filter(name -> reader.reads(action, name)).isPresent();
    }

    private static Optional<String> field(Payload payload, String name) {
        return payload.isJson()
                        && Json.parse(payload.bytes(), UNPARSED) instanceof Map<?, ?> body
                        && body.get(name) instanceof String text
                ? Optional.of(text)
                : Optional.empty();
    }

    static boolean readsContents(Permissions reader, Action action, String name) {
        if (action == Action.CACHE_READ) {
            return !name.equals(Cacheability.REGION) || reader.overseesAllCalls();
        }
        Grant topics = reader.grant(Action.SUBSCRIBE);
        return switch (QueueKind.of(name)) {
            // It may hold messages of any topic, also of patterns that it no longer has.
            case PERSISTENT_NAME, FUNCTION, AWAITED_EVENTS ->
                    reader.overseesAllCalls()
                            && (topics.isTotal() || (topics.isDefault() && !topics.isEmpty()));
            // A temporary queue, and so its parking queue, has one client's replies and topics.
            case TEMPORARY, PARKED, HELD, LINK, ARRIVED_IDS, WORKFLOWS, NODE ->
                    reader.overseesAllCalls() && !name.contains(TemporaryQueue.PREFIX);
            case JMS_SUBSCRIPTION -> reader.subscribesToAllOf(name);
            case TOPIC_PATTERN -> pattern(name).map(topics::covers).orElse(true);
            case SCHEDULE, APPLICATION -> true;
        };
    }

    /* Returns the pattern that a queue of subscribeToTopicPattern collects. */
    private static Optional<TopicPattern> pattern(String queue) {
        try {
            return Optional.of(
                    TopicPattern.of(SegmentEscape.text(queue.substring(TOPIC_QUEUES.length()))));
        } catch (MpregRequestException onlyASimilarName) {
            return Optional.empty();
        }
    }
}
