package io.mpreg.engine.query;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.monitor.PairReading;
import io.mpreg.wire.Fields;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The JSON forms that only members exchange. */
final class QueryForms {

    private QueryForms() {}

    static Map<String, Object> of(Caller caller) {
        return Map.of(
                "application",
                caller.application(),
                "principal",
                caller.principal(),
                "roles",
                List.copyOf(caller.roles()),
                "origin",
                caller.origin().name());
    }

    static Caller caller(Fields object) {
        return new Caller(
                object.text("application"),
                object.text("principal"),
                Set.copyOf(object.texts("roles")),
                object.choice("origin", Caller.Origin.class, Caller.Origin.REMOTE));
    }

    static Map<String, Object> of(PairReading pair) {
        return Map.of(
                "from",
                pair.from().name(),
                "to",
                pair.to().name(),
                "count",
                pair.count(),
                "rate",
                pair.rate(),
                "failures",
                pair.failures(),
                "latencies",
                pair.latencies().entrySet().stream()
                        .map(step -> Map.of("nanos", step.getKey(), "count", step.getValue()))
                        .toList());
    }

    static PairReading pair(Fields object) {
        return new PairReading(
                MpregSystem.valueOf(object.text("from")),
                MpregSystem.valueOf(object.text("to")),
                object.whole("count"),
                object.number("rate"),
                object.number("failures"),
                object.objects("latencies").stream()
                        .collect(
                                Collectors.toMap(
                                        step -> step.whole("nanos"), step -> step.whole("count"))));
    }
}
