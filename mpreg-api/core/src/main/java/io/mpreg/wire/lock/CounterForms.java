package io.mpreg.wire.lock;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.api.counter.CounterInfo;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The operations of counters. */
public final class CounterForms {

    /** The request to raise a counter. */
    public record Addition(String counter, long by) {}

    /**
     * A client keeps the field {@code value} of every reply as raw JSON, for the sake of the cache.
     */
    private static final Form<Long> VALUE =
            Form.byHand(
                    List.of("value"),
                    in ->
                            in.raw("value")
                                    .map(
                                            raw ->
                                                    new Fields(
                                                            Map.of(
                                                                    "value",
                                                                    Objects.requireNonNull(
                                                                            Json.parse(
                                                                                    raw.utf8())))))
                                    .orElse(in)
                                    .whole("value"),
                    (value, out) -> out.put("value", value));

    public static final Form<CounterInfo> INFO = Form.of(CounterInfo.class);

    public static final Operation<Addition, Long> ADD =
            Operation.of(
                    "counter.add",
                    Form.builder(Addition.class).preset("by", 1L).omitPreset("by").build(),
                    VALUE);

    public static final Operation<String, Long> GET =
            Operation.of("counter.get", TEXT.in("counter"), VALUE);

    public static final Operation<String, Boolean> REMOVE =
            Operation.of("counter.remove", TEXT.in("counter"), FLAG.in("removed"));

    public static final Operation<Nothing, List<CounterInfo>> LIST =
            Operation.of("counter.list", Nothing.FORM, INFO.list().in("counters"));

    private CounterForms() {}
}
