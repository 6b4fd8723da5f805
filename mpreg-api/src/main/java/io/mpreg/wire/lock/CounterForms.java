package io.mpreg.wire.lock;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.TEXT;
import static io.mpreg.wire.form.FieldTypes.WHOLE;

import io.mpreg.api.counter.CounterInfo;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.util.List;

/** The operations of counters. */
public final class CounterForms {

    /** The request to raise a counter. */
    public record Addition(String counter, long by) {}

    public static final Form<CounterInfo> INFO = Form.of(CounterInfo.class);

    public static final Operation<Addition, Long> ADD =
            Operation.of(
                    "counter.add",
                    Form.builder(Addition.class).preset("by", 1L).omitPreset("by").build(),
                    WHOLE.in("value"));

    public static final Operation<String, Long> GET =
            Operation.of("counter.get", TEXT.in("counter"), WHOLE.in("value"));

    public static final Operation<String, Boolean> REMOVE =
            Operation.of("counter.remove", TEXT.in("counter"), FLAG.in("removed"));

    public static final Operation<Nothing, List<CounterInfo>> LIST =
            Operation.of("counter.list", Nothing.FORM, INFO.list().in("counters"));

    private CounterForms() {}
}
