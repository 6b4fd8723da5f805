package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.counter.CounterInfo;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.wire.lock.CounterForms;
import java.util.List;

/** Counters and their values. */
final class CounterResource {
    private static final Paging COUNTERS = Paging.by("counter", "counter");

    private CounterResource() {}

    static Row list(Inquiry in) {
        List<CounterInfo> all =
                in.perform(CounterForms.LIST, none -> in.client().counters().list());
        return COUNTERS.page(in, all.stream().map(CounterResource::row), List.of());
    }

    static Row get(Inquiry in) {
        long value = in.perform(CounterForms.GET, in.client().counters()::get);
        return row(new CounterInfo(in.text("counter"), value));
    }

    static Row add(Inquiry in) {
        long value =
                in.perform(
                        CounterForms.ADD,
                        addition -> in.client().counters().add(addition.counter(), addition.by()));
        return row(new CounterInfo(in.text("counter"), value));
    }

    static Row remove(Inquiry in) {
        if (!in.perform(CounterForms.REMOVE, in.client().counters()::remove)) {
            throw MpregRequestException.notFound("counter", in.text("counter"));
        }
        return new Row().with("removed", true);
    }

    private static Row row(CounterInfo counter) {
        return Row.of(CounterForms.INFO.json(counter));
    }
}
