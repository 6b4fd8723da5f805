package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.RouteTable;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.session.spi.SessionForms;
import io.mpreg.engine.traffic.ClientTraffic;
import io.mpreg.engine.traffic.TopicTraffic;
import io.mpreg.engine.traffic.TrafficCount;
import io.mpreg.engine.traffic.TrafficSource;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The rates of clients, applications, users and topics. */
final class TrafficResource {
    private static final String INCOMING = TrafficCount.MESSAGES_IN.field();
    private static final String PUBLISHED = TrafficCount.PUBLICATIONS.field();
    private static final Paging CLIENTS =
            Paging.by(
                            "-" + INCOMING,
                            "address",
                            "session",
                            "node",
                            "transport",
                            "application",
                            "user")
                    .searching("application", "user", "transport", "node");

    private TrafficResource() {}

    /** Adds the routes below {@code /traffic}. */
    static void addTo(RouteTable routes, MemberSteps steps) {
        routes.addList("GET /traffic/clients", CLIENTS, TrafficResource::clients);
        routes.add(
                "GET /traffic/applications",
                sums(steps, "application", name -> name, TrafficSource::application)::page);
        routes.add(
                "GET /traffic/users",
                sums(steps, "user", Caller::folded, TrafficSource::user)::page);
        routes.add(
                "GET /traffic/topics",
                new TrafficSums(steps, "topic", name -> name, PUBLISHED, TrafficResource::topics)
                        ::page);
    }

    private static Stream<ClientTraffic.Rates> read(Inquiry in) {
        in.authorize(SessionForms.LIST);
        return in.node().traffic().read().stream();
    }

    private static Stream<Row> clients(Inquiry in) {
        return read(in).map(
                        one ->
                                withRates(
                                        row(one.source())
                                                .with("session", one.source().session())
                                                .with("node", in.nodeId()),
                                        one));
    }

    private static TrafficSums sums(
            MemberSteps steps,
            String key,
            UnaryOperator<String> spelling,
            Function<TrafficSource, String> name) {
        Function<ClientTraffic.Rates, Row> row =
                one ->
                        withRates(
                                new Row()
                                        .with(key, name.apply(one.source()))
                                        .with(
                                                "connections",
                                                one.source().session().isEmpty() ? 0 : 1),
                                one);
        return new TrafficSums(
                steps,
                key,
                spelling,
                INCOMING,
                in -> new TrafficSums.Part(read(in).map(row).toList(), 0));
    }

    private static TrafficSums.Part topics(Inquiry in) {
        in.permissions().authorize(Action.MONITOR, Permissions.OTHERS);
        boolean seesClients = in.monitors(SessionForms.LIST);
        TopicTraffic.Reading reading = in.node().exchange().traffic();
        List<Row> rows =
                reading.shares().stream()
                        .filter(share -> in.permissions().allows(Action.SUBSCRIBE, share.topic()))
                        .map(
                                share ->
                                        new Row()
                                                .with("topic", share.topic())
                                                .with(PUBLISHED, share.messagesPerSecond())
                                                .with("bytesPerSecond", share.bytesPerSecond())
                                                .with(
                                                        "publisher",
                                                        seesClients
                                                                ? row(share.publisher())
                                                                : null))
                        .toList();
        return new TrafficSums.Part(rows, reading.errorPerSecond());
    }

    private static Row row(TrafficSource source) {
        return new Row()
                .with("transport", source.transport())
                .with("application", source.application())
                .with("user", source.user())
                .with("address", source.address());
    }

    private static Row withRates(Row row, ClientTraffic.Rates rates) {
        rates.perSecond().forEach((count, rate) -> row.with(count.field(), rate));
        return row;
    }
}
