package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.schedule.ScheduleInfo;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.Action;
import io.mpreg.wire.schedule.ScheduleForms;
import java.util.List;
import java.util.stream.Stream;

/** Schedules, with their definitions and their state. */
final class ScheduleResource {
    private static final Paging SCHEDULES =
            Paging.by("schedule", "schedule").searching("queue", "topic", "application");

    private ScheduleResource() {}

    static Row list(Inquiry in) {
        boolean failing = in.given().flag("failing");
        boolean undeclared = in.given().flag("undeclared");
        Stream<Row> rows =
                in.perform(ScheduleForms.LIST, after -> in.client().schedules().list()).stream()
                        .filter(schedule -> !failing || schedule.failure().isPresent())
                        .filter(schedule -> !undeclared || schedule.undeclared())
                        .map(schedule -> row(in, schedule));
        return SCHEDULES.page(in, rows, List.of());
    }

    static Row get(Inquiry in) {
        return in.perform(ScheduleForms.GET, in.client().schedules()::find)
                .map(schedule -> row(in, schedule))
                .orElseThrow(() -> MpregRequestException.notFound("schedule", in.text("schedule")));
    }

    private static Row row(Inquiry in, ScheduleInfo schedule) {
        Row row = Row.of(ScheduleForms.INFO.json(schedule));
        row.remove("payload");
        boolean mayChange = in.client().schedules().mayChange(schedule.name());
        return PayloadView.addTo(row, in, ScheduleForms.encoded(schedule.spec().payload()))
                .with("may", mayChange ? List.of(Action.SCHEDULE.word()) : List.of());
    }

    static Row put(Inquiry in) {
        return in.reply(ScheduleForms.PUT, in.client().schedules()::put);
    }

    static Row remove(Inquiry in) {
        if (!in.perform(ScheduleForms.REMOVE, in.client().schedules()::remove)) {
            throw MpregRequestException.notFound("schedule", in.text("schedule"));
        }
        return new Row().with("removed", true);
    }

    static Row pause(Inquiry in) {
        return in.perform(
                ScheduleForms.PAUSE,
                schedule -> {
                    in.client().schedules().pause(schedule);
                    return new Row().with("paused", true);
                });
    }

    static Row resume(Inquiry in) {
        return in.perform(
                ScheduleForms.RESUME,
                schedule -> {
                    in.client().schedules().resume(schedule);
                    return new Row().with("paused", false);
                });
    }

    static Row run(Inquiry in) {
        return in.reply(ScheduleForms.RUN, in.client().schedules()::run);
    }
}
