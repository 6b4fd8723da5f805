package io.mpreg.engine.schedule;

import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.name.NameGrammar;

/**
 * The decisions about one caller and schedules. A schedule belongs to its author; operators may
 * change those of others, and viewers may see them.
 */
record ScheduleRights(ClientContext context) {

    private Permissions permissions() {
        return context.permissions();
    }

    /** Returns the caller as the author of a schedule, without the address of its connection. */
    Caller author() {
        Caller caller = context.caller();
        return caller.origin() == Caller.Origin.REMOTE
                ? new Caller("schedule", caller.principal(), caller.roles(), caller.origin())
                : caller;
    }

    void authorizeName(String schedule) {
        NameGrammar.checkName("schedule", schedule);
        permissions().authorize(Action.SCHEDULE, schedule);
    }

    /** Checks that the caller may send the messages of a schedule. */
    void authorizeTarget(ScheduleSpec spec) {
        if (spec.queue().isPresent()) {
            context.gate().admitQueue(context.caller(), spec.queue().get());
            permissions().authorize(Action.SEND, spec.queue().get());
        } else {
            context.gate().admitPublish(context.caller(), TopicName.of(spec.topic().orElseThrow()));
            permissions().authorize(Action.PUBLISH, spec.topic().orElseThrow());
        }
    }

    /** Checks that the caller may change or run an existing schedule. */
    void authorizeChange(StoredSchedule schedule) {
        permissions()
                .authorizeOwned(
                        Action.ADMINISTER, schedule.name(), schedule.author().owner(), true);
    }

    boolean mayChange(StoredSchedule schedule) {
        String name = schedule.name();
        return permissions().allows(Action.SCHEDULE, name)
                && (owns(schedule)
                        ? !permissions().isDenied(Action.ADMINISTER, name)
                        : permissions().allows(Action.ADMINISTER, name));
    }

    private boolean owns(StoredSchedule schedule) {
        return permissions().owns(schedule.author().owner());
    }

    boolean sees(StoredSchedule schedule) {
        ScheduleSpec spec = schedule.spec();
        boolean entitled =
                permissions().allows(Action.SCHEDULE, spec.name())
                        || (permissions().oversees()
                                && !permissions().isDenied(Action.SCHEDULE, spec.name()));
        return entitled
                && (owns(schedule)
                        || readsTarget(spec)
                        || spec.queue().filter(permissions()::seesQueue).isPresent()
                        || spec.topic()
                                .filter(topic -> permissions().allows(Action.PUBLISH, topic))
                                .isPresent());
    }

    /** Returns whether the caller has written the payload, or may read it where it arrives. */
    boolean readsPayload(StoredSchedule schedule) {
        return owns(schedule) || readsTarget(schedule.spec());
    }

    private boolean readsTarget(ScheduleSpec spec) {
        return spec.queue()
                .map(
                        queue ->
                                permissions().reads(Action.BROWSE, queue)
                                        || permissions().reads(Action.CONSUME, queue))
                .orElseGet(
                        () -> permissions().allows(Action.SUBSCRIBE, spec.topic().orElseThrow()));
    }
}
