package io.mpreg.engine.session.admin;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.PermissionRule;
import io.mpreg.engine.gate.PublicPage;
import io.mpreg.engine.session.core.OperationRegistry;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.RequestFields;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.session.spi.OperationActions;
import io.mpreg.engine.session.spi.RuleReview;
import io.mpreg.wire.ws.CloseCode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Operations that list and end sessions, and show the rules. */
public final class SecurityOperations {
    private static final int DEFAULT_LIMIT = 1000;

    private SecurityOperations() {}

    public static void operations(OperationRegistry<SessionCore> registry) {
        registry.blocking("session.list", SecurityOperations::list)
                .blocking("session.end", SecurityOperations::end)
                .blocking("security.rules", SecurityOperations::rules);
    }

    private static void list(SessionCore session, RequestFields fields, PendingReply answer) {
        Optional<String> user = fields.optionalText("user");
        List<SessionCore> found =
                select(session, other -> user.map(other.caller().principal()::equals).orElse(true));
        answer.ok(
                "sessions",
                found.stream()
                        .limit(fields.integer("limit", DEFAULT_LIMIT, 1))
                        .map(SecurityOperations::describeSession)
                        .toList(),
                "total",
                found.size());
    }

    private static List<SessionCore> select(SessionCore session, Predicate<SessionCore> wanted) {
        return session.host().sessions().stream()
                .filter(wanted)
                .sorted(Comparator.comparing(SessionCore::id))
                .toList();
    }

    private static Map<String, Object> describeSession(SessionCore session) {
        Caller caller = session.caller();
        return WireValues.object(
                "session",
                session.id(),
                "user",
                caller.principal(),
                "roles",
                new TreeSet<>(caller.roles()),
                "client",
                caller.application(),
                "name",
                session.name(),
                "openedAt",
                session.host().timestamps().text(session.openedAt()));
    }

    private static void end(SessionCore session, RequestFields fields, PendingReply answer) {
        String id = fields.text("session", "");
        String user = fields.text("user", "");
        String reason =
                "an operator has ended this session"
                        + fields.optionalText("reason")
                                .map(text -> ": " + RequestFields.shortened(text))
                                .orElse("");
        if (id.isEmpty() == user.isEmpty()) {
            throw fields.invalid("session", "specify either a session or a user");
        }
        List<SessionCore> found =
                select(
                        session,
                        other ->
                                user.isEmpty()
                                        ? other.id().equals(id)
                                        : other.caller().principal().equals(user));
        if (!user.isEmpty()) {
            session.host().userEnded(user);
        } else if (found.isEmpty()) {
            throw MpregRequestException.notFound("session", id);
        }
        found.stream()
                .filter(other -> other != session)
                .forEach(other -> other.close(CloseCode.POLICY, reason));
        answer.ok("ended", found.size());
        if (found.contains(session)) {
            session.close(CloseCode.POLICY, reason);
        }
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
