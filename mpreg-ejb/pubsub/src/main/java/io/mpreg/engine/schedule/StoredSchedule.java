package io.mpreg.engine.schedule;

import io.mpreg.api.Payload;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.schedule.ScheduleForms;
import java.util.Optional;

/**
 * A schedule as the registry defines it. Its components are a stored format, and its times are
 * milliseconds since 1970. Each change returns an equal schedule if it is applied again.
 *
 * @param spec the definition, with an encoded payload
 * @param author the caller with whose rights and name the messages are sent
 * @param serial a random number, which a name that is made again does not share
 * @param origin the time at which the due times were set, from which an interval counts
 * @param since the time of that change or of the last resumption; no earlier time is due
 * @param changed the time of the last change
 */
record StoredSchedule(
        ScheduleSpec spec,
        Caller author,
        Optional<String> application,
        boolean undeclared,
        boolean paused,
        long serial,
        long origin,
        long since,
        long changed) {

    static final DefinitionKind KIND = new DefinitionKind("schedule", StoredSchedule::merge);

    private static final Form<ScheduleSpec> SPEC =
            Form.exact(ScheduleSpec.class)
                    .as(
                            "payload",
                            Form.exact(Body.class)
                                    .build()
                                    .<Object>convert(
                                            Body::content,
                                            value -> new Body(ScheduleForms.encoded(value))))
                    .build();

    private static final Form<StoredSchedule> FORM =
            Form.builder(StoredSchedule.class).as("spec", SPEC).build();

    private record Body(Payload content) {}

    /** Creates a schedule whose first due time follows {@code now}. */
    static StoredSchedule create(
            ScheduleSpec spec, Caller author, Optional<String> application, long serial, long now) {
        return new StoredSchedule(spec, author, application, false, false, serial, now, now, now);
    }

    static StoredSchedule of(Definition definition) {
        return of(definition.value());
    }

    static StoredSchedule of(byte[] bytes) {
        return FORM.fromBytes(bytes);
    }

    boolean isDeclared() {
        return application.isPresent() && !undeclared;
    }

    byte[] toBytes() {
        return FORM.toBytes(this);
    }

    /* The later change wins. A schedule that was made apart takes over the other's position and pause. */
    private static byte[] merge(Definition present, Definition arriving) {
        StoredSchedule old = of(present);
        StoredSchedule other = of(arriving);
        if (other.changed <= old.changed) {
            return present.value();
        }
        return other.serial == old.serial
                ? arriving.value()
                : old.redefined(other.spec, other.author, other.application, other.changed)
                        .toBytes();
    }

    String name() {
        return spec.name();
    }

    Payload payload() {
        return ScheduleForms.encoded(spec.payload());
    }

    /** Returns this schedule with another definition; only new due times move its position. */
    StoredSchedule redefined(ScheduleSpec next, Caller by, Optional<String> declarer, long now) {
        if (next.equals(spec) && by.equals(author) && declarer.equals(application) && !undeclared) {
            return this;
        }
        boolean sameTimes =
                next.cron().equals(spec.cron())
                        && next.every().equals(spec.every())
                        && next.zone().equals(spec.zone());
        return new StoredSchedule(
                next,
                by,
                declarer,
                false,
                paused,
                serial,
                sameTimes ? origin : now,
                sameTimes ? since : now,
                now);
    }

    StoredSchedule withPause(boolean pause, long now) {
        return pause == paused
                ? this
                : new StoredSchedule(
                        spec,
                        author,
                        application,
                        undeclared,
                        pause,
                        serial,
                        origin,
                        pause ? since : now,
                        now);
    }

    StoredSchedule markedUndeclared(long now) {
        return undeclared
                ? this
                : new StoredSchedule(
                        spec, author, application, true, paused, serial, origin, since, now);
    }
}
