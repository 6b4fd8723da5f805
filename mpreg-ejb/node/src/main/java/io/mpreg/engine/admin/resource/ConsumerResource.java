package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.QueueAdministration;
import io.mpreg.engine.queue.spi.ConsumerGauges;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldTypes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The consumers of a queue. Addresses and users of others need {@code monitor.others}. */
final class ConsumerResource {

    private static final Paging CONSUMERS =
            Paging.by("consumer", "consumer").searching("group", "application", "address", "user");

    private final Step<List<Row>> consumers;
    private final Step<Map<String, String>> names;

    ConsumerResource(MemberSteps steps) {
        consumers = steps.add("consumers", Row.TYPE.list(), ConsumerResource::own);
        names =
                steps.add(
                        "client names",
                        FieldTypes.TEXT.byKey(FieldTypes.TEXT),
                        ConsumerResource::ownNames);
    }

    /**
     * Returns the function that names these clients. An application is its own name. The owner of a
     * queue knows a connection only by its address; the name that it gave itself is at its node.
     */
    UnaryOperator<String> namesOf(Inquiry in, Stream<String> clients) {
        List<String> remote =
                clients.filter(client -> Caller.addressIn(client).isPresent()).distinct().toList();
        Inquiry question = in.about(Map.of("clients", remote));
        Map<String, String> found = remote.isEmpty() ? Map.of() : ownNames(question);
        if (found.size() < remote.size()) {
            names.everywhere(question).stream().forEach(more -> more.forEach(found::putIfAbsent));
        }
        return client ->
                Caller.addressIn(client).isPresent() ? found.getOrDefault(client, "") : client;
    }

    private static Map<String, String> ownNames(Inquiry in) {
        Map<String, String> names = new HashMap<>(in.node().sessions().clientNames());
        names.keySet().retainAll(Set.copyOf(in.given().texts("clients")));
        return names;
    }

    Row list(Inquiry in) {
        List<Row> rows = consumers.at(QueueResource.holder(in), in);
        Function<Row, String> client = row -> Fields.of(row).text("application");
        Function<Row, String> name = client.andThen(namesOf(in, rows.stream().map(client)));
        return CONSUMERS.page(
                in, rows.stream().map(row -> row.with("application", name.apply(row))), List.of());
    }

    private static List<Row> own(Inquiry in) {
        return in.queues().consumers(in.text("queue")).stream().map(one -> row(in, one)).toList();
    }

    private static Row row(Inquiry in, QueueAdministration.Attached consumer) {
        Caller caller = consumer.caller();
        ConsumerGauges gauges = consumer.gauges();
        boolean shown = in.permissions().oversees() || in.permissions().owns(caller.owner());
        return new Row()
                .with("consumer", consumer.key())
                .with("name", consumer.id())
                .with("group", gauges.group())
                .with("node", consumer.otherNode().orElse(in.nodeId()))
                .with("application", caller.application())
                .with("address", shown ? Caller.addressIn(caller.application()).orElse("") : "")
                .with("user", shown ? caller.principal() : "")
                .with("unacknowledged", gauges.unacknowledged())
                .with("prefetch", gauges.prefetch())
                .with("acknowledged", gauges.acknowledged())
                .with("acknowledgedPerSecond", gauges.acknowledgedPerSecond());
    }

    static Row disconnect(Inquiry in) {
        in.queues().disconnect(in.text("queue"), in.text("consumer"));
        return new Row().with("disconnected", true);
    }
}
