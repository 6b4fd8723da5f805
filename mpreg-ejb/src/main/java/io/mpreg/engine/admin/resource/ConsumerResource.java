package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.inquiry.Handlers;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.QueueAdministration;
import io.mpreg.engine.queue.spi.ConsumerGauges;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The consumers of a queue. Addresses and users of others need {@code monitor.others}. */
final class ConsumerResource {

    private static final Paging CONSUMERS =
            Paging.by("consumer", "consumer").searching("group", "application", "address", "user");

    private final Handlers handlers;

    ConsumerResource(Handlers handlers) {
        this.handlers = handlers;
    }

    void register() {
        handlers.add("clients.part", ConsumerResource::ownConnections)
                .addAt("consumers", QueueResource::holder, ConsumerResource::own)
                .add("listConsumers", this::list)
                .addAt("disconnectConsumer", QueueResource::holder, ConsumerResource::disconnect);
    }

    /** Finds the {@code name} of those clients that are connections. */
    static Map<String, Row> connections(Handlers handlers, Inquiry in, Stream<String> clients) {
        List<String> remote =
                clients.filter(client -> Caller.addressIn(client).isPresent()).distinct().toList();
        Inquiry question = in.about(new Row().with("clients", remote));
        List<Row> found = remote.isEmpty() ? List.of() : ownConnections(question).rows("items");
        if (found.size() < remote.size()) {
            found = handlers.gather("clients.part", question).items().toList();
        }
        return found.stream()
                .collect(
                        Collectors.toMap(
                                row -> row.text("client"), row -> row, (first, second) -> first));
    }

    /** Returns the name of an application, or the name that a connection has given itself. */
    static String application(String client, Map<String, Row> connections) {
        return Caller.addressIn(client).isPresent()
                ? Row.of(connections.get(client)).text("name")
                : client;
    }

    private static Row ownConnections(Inquiry in) {
        Map<String, String> names = in.node().sessions().clientNames();
        return new Row()
                .with(
                        "items",
                        in.given().list("clients").stream()
                                .map(String::valueOf)
                                .filter(names::containsKey)
                                .map(
                                        client ->
                                                new Row()
                                                        .with("client", client)
                                                        .with("name", names.get(client)))
                                .toList());
    }

    private Row list(Inquiry in) {
        List<Row> rows = handlers.run("consumers", in).rows("items");
        Map<String, Row> connections =
                connections(handlers, in, rows.stream().map(row -> row.text("application")));
        for (Row row : rows) {
            String client = row.text("application");
            row.with("application", application(client, connections));
        }
        return CONSUMERS.page(in, rows.stream(), List.of());
    }

    private static Row own(Inquiry in) {
        return new Row()
                .with(
                        "items",
                        in.queues().consumers(in.text("queue")).stream()
                                .map(consumer -> row(in, consumer))
                                .toList());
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

    private static Row disconnect(Inquiry in) {
        in.queues().disconnect(in.text("queue"), in.text("consumer"));
        return new Row().with("disconnected", true);
    }
}
