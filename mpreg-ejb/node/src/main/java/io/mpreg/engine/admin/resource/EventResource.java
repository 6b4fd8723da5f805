package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.monitor.ClusterAnswer;
import io.mpreg.api.monitor.EventQuery;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.monitor.SystemPair;
import io.mpreg.api.monitor.TimelineKey;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.Fields;
import io.mpreg.wire.InstantText;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.monitor.MonitorForms;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The monitor's alerts, timelines, searches and pairs of systems. The monitor asks the other
 * members itself.
 */
final class EventResource {
    static final Form<Alert> ALERT =
            Form.builder(Alert.class)
                    .rename("type", "alert")
                    .order("alert severity id subjectKind subject message node since")
                    .build();
    static final Form<SystemPair> PAIR =
            Form.builder(SystemPair.class)
                    .rename("from", "source")
                    .rename("to", "target")
                    .as("p50Ms", FieldTypes.ROUNDED)
                    .as("p95Ms", FieldTypes.ROUNDED)
                    .as("p99Ms", FieldTypes.ROUNDED)
                    .build();

    private final Clock clock;

    EventResource(Clock clock) {
        this.clock = clock;
    }

    static Row alerts(Inquiry in) {
        ClusterAnswer<Alert> all = in.client().monitor().alerts();
        return Paging.by("severity", "subject", "id", "node")
                .searching("alert", "severity", "message")
                .page(in, all.items().stream().map(ALERT::json).map(Row::of), all.unanswered());
    }

    static Row timeline(Inquiry in) {
        ClusterAnswer<MonitorEvent> all =
                in.client().monitor().timeline(TimelineKey.MESSAGE, in.text("id").strip());
        return Paging.by("position", "type")
                .searching("topic", "node", "details")
                .large()
                .page(
                        in,
                        IntStream.range(0, all.items().size())
                                .mapToObj(
                                        i ->
                                                Row.of(MonitorForms.EVENT.json(all.items().get(i)))
                                                        .with("position", i)),
                        all.unanswered());
    }

    Row search(Inquiry in) {
        Fields given = in.given();
        EventQuery query =
                new EventQuery(
                        given.choice("system", MpregSystem.class),
                        given.optionalText("type"),
                        given.optionalText("topic"),
                        given.has("failed") ? Optional.of(!given.flag("failed")) : Optional.empty(),
                        given.optionalText("node"),
                        given.optionalText("since").map(text -> time("since", text)),
                        given.optionalText("until").map(text -> time("until", text)),
                        Paging.limit(in, Paging.SIZE),
                        given.optionalText("cursor"));
        var page = in.client().monitor().search(query);
        return new Row()
                .with("items", page.events().stream().map(MonitorForms.EVENT::json).toList())
                .with("cursor", page.cursor())
                .with("unanswered", page.unanswered());
    }

    private Instant time(String name, String given) {
        String text = given.strip();
        try {
            if (text.matches("\\d{1,15}")) {
                return InstantText.ofMillis(Long.parseLong(text));
            }
            // An unencoded plus of an offset arrives as a blank.
            return DurationText.parse(text)
                    .map(clock.instant()::minus)
                    .orElseGet(() -> InstantText.parse(text.replace(' ', '+')));
        } catch (DateTimeException e) {
            throw MpregRequestException.field(
                    name,
                    "it must be a time such as 2026-01-31T08:30Z, milliseconds since 1970, or an age such as 15m");
        }
    }

    static Row pairs(Inquiry in) {
        ClusterAnswer<SystemPair> all = in.client().monitor().pairs();
        return Paging.by("source", "source", "target")
                .searching("target")
                .page(in, all.items().stream().map(PAIR::json).map(Row::of), all.unanswered());
    }
}
