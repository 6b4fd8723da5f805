package io.mpreg.engine.admin.resource;

import io.mpreg.engine.access.AccessEntry;
import io.mpreg.engine.access.AccessRules;
import io.mpreg.engine.access.RuleInfo;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.RouteTable;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.session.OperationTable;
import io.mpreg.engine.session.spi.RuleReview;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Permission rules, and the limits and blocks of users. Every node has all of them. */
final class AccessResource {
    private static final Paging RULES = Paging.by("rule", "rule", "source").searching("text");
    private static final Paging RESTRICTIONS =
            Paging.by("user", "user", "kind").searching("reason");

    private AccessResource() {}

    /** Adds the routes to a table. */
    static void addTo(RouteTable table) {
        table.add("GET /rules", AccessResource::rules);
        table.add("PUT /rules/{rule}", AccessResource::put);
        table.add(
                "DELETE /rules/{rule}",
                in -> removed(access(in).remove(in.permissions(), in.text("rule"))));
        table.add("GET /restrictions", AccessResource::restrictions);
        table.add("PUT /users/{user}/limit", AccessResource::limit);
        table.add(
                "DELETE /users/{user}/limit",
                in -> removed(access(in).unlimit(in.permissions(), in.text("user"))));
        table.add(
                "PUT /users/{user}/block",
                in ->
                        stored(
                                access(in)
                                        .block(
                                                in.permissions(),
                                                in.text("user"),
                                                in.text("reason"))));
        table.add(
                "DELETE /users/{user}/block",
                in -> removed(access(in).unblock(in.permissions(), in.text("user"))));
    }

    private static AccessRules access(Inquiry in) {
        return in.node().access();
    }

    private static Row rules(Inquiry in) {
        AccessSettings all = allRules(in.permissions());
        Map<String, Action> actions = OperationTable.ALL.actions();
        Stream<Row> rows =
                access(in).rules(in.permissions()).stream()
                        .map(
                                rule ->
                                        withAuthor(
                                                new Row()
                                                        .with("rule", rule.rule())
                                                        .with("text", rule.text())
                                                        .with(
                                                                "source",
                                                                rule.stored()
                                                                        ? "registry"
                                                                        : "configuration")
                                                        .with(
                                                                "warnings",
                                                                warnings(all, rule, actions)),
                                                rule.entry()));
        return RULES.page(in, rows, List.of())
                .with("mayChange", AccessRules.mayChange(in.permissions()));
    }

    private static AccessSettings allRules(Permissions reader) {
        AccessSettings configured = reader.settings();
        return configured.withRules(
                Stream.concat(configured.rules().stream(), reader.storedRules().stream()).toList());
    }

    private static List<String> warnings(
            AccessSettings all, RuleInfo rule, Map<String, Action> actions) {
        return Stream.concat(
                        rule.warnings().stream(),
                        rule.parsed().stream()
                                .flatMap(
                                        parsed ->
                                                RuleReview.warnings(all, parsed, actions).stream()))
                .toList();
    }

    private static Row withAuthor(Row row, Optional<AccessEntry> entry) {
        return row.with("by", entry.map(AccessEntry::by))
                .with("since", entry.map(AccessEntry::changed).map(Instant::ofEpochMilli));
    }

    private static Row put(Inquiry in) {
        String name = in.text("rule");
        String text = in.given().text("text");
        Row reply = stored(access(in).put(in.permissions(), name, text));
        RuleInfo rule = RuleInfo.stored(name, text, in.permissions().settings());
        return reply.with(
                "warnings",
                warnings(allRules(in.permissions()), rule, OperationTable.ALL.actions()));
    }

    private static Row restrictions(Inquiry in) {
        Stream<Row> rows =
                access(in).restrictions(in.permissions()).stream()
                        .map(
                                entry ->
                                        withAuthor(
                                                new Row()
                                                        .with("user", entry.name())
                                                        .with(
                                                                "kind",
                                                                entry.kind()
                                                                        .name()
                                                                        .toLowerCase(Locale.ROOT))
                                                        .with(
                                                                "perSecond",
                                                                Optional.of(entry.perSecond())
                                                                        .filter(rate -> rate > 0))
                                                        .with("reason", entry.text()),
                                                Optional.of(entry)));
        return RESTRICTIONS
                .page(in, rows, List.of())
                .with(
                        "mayChange",
                        in.permissions().settings().secured()
                                && AccessRules.mayChange(in.permissions()));
    }

    private static Row limit(Inquiry in) {
        long perSecond = in.given().requiring("perSecond").whole("perSecond");
        return stored(
                access(in).limit(in.permissions(), in.text("user"), perSecond, in.text("reason")));
    }

    private static Row stored(AccessRules.Outcome outcome) {
        return withReach(new Row().with("created", outcome.created()), outcome);
    }

    private static Row removed(AccessRules.Outcome outcome) {
        return withReach(new Row().with("removed", true), outcome);
    }

    private static Row withReach(Row row, AccessRules.Outcome outcome) {
        return row.with("provisional", outcome.provisional())
                .with("unanswered", outcome.unanswered());
    }
}
