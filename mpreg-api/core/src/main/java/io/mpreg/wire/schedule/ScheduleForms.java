package io.mpreg.wire.schedule;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.api.Payload;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.OverlapPolicy;
import io.mpreg.api.schedule.ScheduleInfo;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations that show and change schedules. A spec's payload must be encoded already. */
public final class ScheduleForms {

    /** The request that states all schedules of an application, and names its other definitions. */
    public record Declare(
            String application, List<ScheduleSpec> schedules, List<String> definitions) {}

    /** The request that states the durable receivers of a running instance of an application. */
    public record Running(String application, List<String> receivers, boolean orphansStay) {}

    /**
     * A part of the list of schedules.
     *
     * @param more whether schedules follow after the last one
     */
    public record Listed(List<ScheduleInfo> schedules, boolean more) {}

    private static final FieldType<Object> PAYLOAD =
            FieldType.of(
                    FieldTypes.PAYLOAD::read, value -> FieldTypes.PAYLOAD.json(encoded(value)));

    public static final Form<ScheduleSpec> SPEC =
            Form.builder(ScheduleSpec.class)
                    .rename("name", "schedule")
                    .preset("zone", ScheduleSpec.DEFAULT_ZONE)
                    .as("payload", PAYLOAD)
                    .preset("missed", MissedPolicy.ONCE)
                    .preset("overlap", OverlapPolicy.ALLOW)
                    .build();

    public static final Form<ScheduleInfo> INFO =
            Form.builder(ScheduleInfo.class).inline("spec", SPEC).nullable("next", "last").build();

    public static final Operation<ScheduleSpec, Boolean> PUT =
            Operation.of("schedule.put", SPEC, FLAG.in("created"));

    public static final Operation<Declare, List<String>> DECLARE =
            Operation.of(
                    "schedule.declare",
                    Form.builder(Declare.class)
                            .with(ScheduleSpec.class, SPEC)
                            .omitPreset("definitions")
                            .build(),
                    TEXT.list().in("undeclared"));
    public static final Operation<Running, Nothing> RECEIVERS =
            Operation.of(
                    "receivers.declare",
                    Form.builder(Running.class).omitPreset("orphansStay").build(),
                    Nothing.FORM);

    public static final Operation<String, Boolean> REMOVE =
            Operation.of("schedule.remove", TEXT.in("schedule"), FLAG.in("removed"));

    public static final Operation<String, Nothing> PAUSE =
            Operation.of("schedule.pause", TEXT.in("schedule"), Nothing.FORM);

    public static final Operation<String, Nothing> RESUME =
            Operation.of("schedule.resume", TEXT.in("schedule"), Nothing.FORM);

    public static final Operation<String, Instant> RUN =
            Operation.of("schedule.run", TEXT.in("schedule"), FieldTypes.TIME.in("due"));

    public static final Operation<String, Optional<ScheduleInfo>> GET =
            Operation.of("schedule.get", TEXT.in("schedule"), INFO.orAbsent());

    /** The request names the schedule after which the list goes on. */
    public static final Operation<Optional<String>, Listed> LIST =
            Operation.of(
                    "schedule.list",
                    TEXT.optional().in("after"),
                    Form.builder(Listed.class).with(ScheduleInfo.class, INFO).build());

    private ScheduleForms() {}

    /** Returns the payload of a spec whose value is encoded or absent. */
    public static Payload encoded(@Nullable Object payload) {
        if (payload instanceof Payload bytes) {
            return bytes;
        } else if (payload == null) {
            return Payload.NULL;
        }
        throw new IllegalArgumentException("the payload of a schedule is not encoded");
    }
}
