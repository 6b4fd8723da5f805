package io.mpreg.engine.query;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.monitor.Alert;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.DataSources;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.topic.TopicName;

/**
 * The parts of the monitor's lists that a caller may see. A list reveals ids, so its rules are
 * stricter than those of a timeline, whose id the caller knows.
 */
final class Visibility {

    private Visibility() {}

    static boolean of(Permissions reader, Event event) {
        if (reader.isUnrestricted()) {
            return true;
        }
        String queue = event.details().get("queue");
        String function = event.details().get("function");
        TopicName topic = event.topic();
        if (queue != null && !reader.reads(Action.BROWSE, queue)) {
            return false;
        }
        return switch (event.system()) {
            case QUEUE -> queue != null || reader.oversees();
            case RPC ->
                    function == null
                            ? reader.overseesAllCalls()
                            : reader.oversees() && reader.seesFunction(function);
            case CACHE ->
                    reader.reads(Action.CACHE_READ, event.trackingId().toString().split(":", 2)[0]);
            case PUBSUB -> topic != null && readsTopic(reader, topic);
            case FEDERATION ->
                    reader.oversees() && DataSources.readsCrossing(reader, event.details());
            case TRANSPORT -> reader.oversees();
        };
    }

    /* Control topics contain the keys, queues and request ids of other users. */
    private static boolean readsTopic(Permissions reader, TopicName topic) {
        return !topic.isControl() && reader.allows(Action.SUBSCRIBE, topic.value());
    }

    static boolean of(Permissions reader, MpregSystem system, Activity activity) {
        return switch (system) {
            case RPC -> reader.seesCall(activity.owner(), activity.name());
            case QUEUE -> reader.reads(Action.BROWSE, activity.name());
            case CACHE -> reader.reads(Action.CACHE_READ, activity.name());
            default -> reader.oversees();
        };
    }

    static boolean of(Permissions reader, Alert alert) {
        return !alert.subjectKind().equals("queue") || reader.seesQueue(alert.subject());
    }
}
