package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.TRANSPORT;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.PermissionRule;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.PublicPage;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.spi.RuleReview;
import io.mpreg.engine.session.spi.SessionForms;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Operations that list and end sessions, and show the rules. */
public final class SecurityOperations {

    /** The access settings of the node, and the action of each operation. */
    private record Rules(
            boolean secured,
            String byDefault,
            List<String> roles,
            List<Rule> rules,
            Page publicPage,
            Map<String, Action> operations) {}

    private record Rule(
            String rule,
            String effect,
            List<Action> actions,
            List<String> patterns,
            List<String> subjects,
            List<String> except,
            List<String> warnings,
            Optional<String> source) {}

    private record Page(
            List<String> members,
            List<String> subscribe,
            List<String> call,
            int rate,
            int userRate) {}

    private static final Operation<Nothing, Rules> RULES =
            Operation.of(
                    "security.rules",
                    Nothing.FORM,
                    Form.builder(Rules.class)
                            .rename("byDefault", "default")
                            .with(
                                    Action.class,
                                    FieldTypes.choice(Action.class).written(Action::word))
                            .build());

    private SecurityOperations() {}

    public static void operations(OperationRows<OperationContext> rows) {
        rows.breaker(UNLESS_FORCED).add(SessionForms.LIST, MONITOR, WORKER, SessionDirectory::list);
        rows.breaker(UNLESS_FORCED)
                .addByHand(SessionForms.END, TRANSPORT, WORKER, SessionDirectory::endAndReply);
        rows.on(context -> context.client().permissions())
                .add(RULES, MONITOR, WORKER, (caller, none) -> rules(caller, rows.actions()));
    }

    private static Rules rules(Permissions caller, Map<String, Action> actions) {
        AccessSettings settings = caller.settings();
        List<Rule> rules = new ArrayList<>();
        for (PermissionRule rule : settings.rules()) {
            rules.add(rule(settings, rule, actions, Optional.empty()));
        }
        for (PermissionRule rule : caller.storedRules()) {
            rules.add(rule(settings, rule, actions, Optional.of("registry")));
        }
        PublicPage page = settings.page();
        return new Rules(
                settings.secured(),
                settings.denyByDefault() ? "deny" : "roles",
                List.copyOf(settings.roles()),
                rules,
                new Page(
                        texts(page.members()),
                        texts(page.subscribe()),
                        texts(page.call()),
                        page.rate(),
                        page.userRate()),
                actions);
    }

    private static Rule rule(
            AccessSettings settings,
            PermissionRule rule,
            Map<String, Action> actions,
            Optional<String> source) {
        return new Rule(
                rule.name(),
                rule.allows() ? "allow" : "deny",
                List.copyOf(rule.actions()),
                texts(rule.patterns()),
                texts(rule.subjects()),
                texts(rule.exceptions()),
                RuleReview.warnings(settings, rule, actions),
                source);
    }

    private static List<String> texts(List<?> values) {
        return values.stream().map(Object::toString).toList();
    }
}
