package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.TRANSPORT;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.PermissionRule;
import io.mpreg.engine.gate.PublicPage;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.session.spi.RuleReview;
import io.mpreg.engine.session.spi.SessionClient;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Operations that list and end sessions, and show the rules. */
public final class SecurityOperations {

    private SecurityOperations() {}

    public static void operations(OperationRows<OperationContext> rows) {
        rows.breaker(UNLESS_FORCED).add(SessionForms.LIST, MONITOR, WORKER, SessionDirectory::list);
        rows.breaker(UNLESS_FORCED)
                .addByHand(
                        SessionForms.END.name(), TRANSPORT, WORKER, SessionDirectory::endAndReply);
        rows.addByHand(
                "security.rules",
                MONITOR,
                WORKER,
                (context, fields, answer) -> rules(context.client(), rows.actions(), answer));
    }

    private static void rules(SessionClient client, Map<String, Action> all, PendingReply answer) {
        AccessSettings settings = client.permissions().settings();
        PublicPage page = settings.page();
        Map<String, String> actions = new TreeMap<>();
        all.forEach((op, action) -> actions.put(op, action.word()));
        answer.ok(
                "secured",
                settings.secured(),
                "default",
                settings.denyByDefault() ? "deny" : "roles",
                "roles",
                settings.roles(),
                "rules",
                settings.rules().stream().map(rule -> describeRule(settings, rule, all)).toList(),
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

    private static Map<String, Object> describeRule(
            AccessSettings settings, PermissionRule rule, Map<String, Action> actions) {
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
                RuleReview.warnings(settings, rule, actions));
    }

    private static List<String> texts(List<?> values) {
        return values.stream().map(Object::toString).toList();
    }
}
