package io.mpreg.engine.session.admin;

import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.PermissionRule;
import io.mpreg.engine.gate.PublicPage;
import io.mpreg.engine.session.core.OperationRegistry;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.RequestFields;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.session.spi.OperationActions;
import io.mpreg.engine.session.spi.RuleReview;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Operations that list and end sessions, and show the rules. */
public final class SecurityOperations {

    private SecurityOperations() {}

    public static void operations(OperationRegistry<SessionCore> registry) {
        registry.blocking("session.list", SessionDirectory::list)
                .blocking("session.end", SessionDirectory::end)
                .blocking("security.rules", SecurityOperations::rules);
    }

    private static void rules(SessionCore session, RequestFields fields, PendingReply answer) {
        AccessSettings settings = session.permissions().settings();
        PublicPage page = settings.page();
        Map<String, String> actions = new TreeMap<>();
        OperationActions.all().forEach((op, action) -> actions.put(op, action.word()));
        answer.ok(
                "secured",
                settings.secured(),
                "default",
                settings.denyByDefault() ? "deny" : "roles",
                "roles",
                settings.roles(),
                "rules",
                settings.rules().stream().map(rule -> describeRule(settings, rule)).toList(),
                "publicPage",
                WireValues.object(
                        "members",
                        texts(page.members()),
                        "subscribe",
                        texts(page.subscribe()),
                        "call",
                        texts(page.call()),
                        "rate",
                        page.rate(),
                        "userRate",
                        page.userRate()),
                "operations",
                actions);
    }

    private static Map<String, Object> describeRule(AccessSettings settings, PermissionRule rule) {
        return WireValues.object(
                "rule",
                rule.name(),
                "effect",
                rule.allows() ? "allow" : "deny",
                "actions",
                rule.actions().stream().map(Action::word).toList(),
                "patterns",
                texts(rule.patterns()),
                "subjects",
                texts(rule.subjects()),
                "except",
                texts(rule.exceptions()),
                "warnings",
                RuleReview.warnings(settings, rule));
    }

    private static List<String> texts(List<?> values) {
        return values.stream().map(Object::toString).toList();
    }
}
