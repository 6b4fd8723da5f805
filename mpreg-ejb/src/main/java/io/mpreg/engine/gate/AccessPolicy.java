package io.mpreg.engine.gate;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.mpreg.engine.gate.Subject.Spelling;
import io.mpreg.engine.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Compiles the settings into the permissions of callers.
 *
 * <p><b>Bounds.</b> Grants and accounts are held weakly, so they last as long as a client uses
 * them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class AccessPolicy {
    /** The parts of a caller that rules can see. */
    private record Identity(
            String application, String principal, Set<String> roles, Caller.Origin origin) {}

    private final AccessSettings settings;
    private final Clock clock;
    private final Denials denials;
    private final Cache<Grant.Terms, Grant> grants = weak();
    private final Cache<Identity, Grant[]> compiled = weak();
    private final Cache<String, UserAccount> accounts = weak();
    private volatile UnaryOperator<String> regionOwners = region -> "";

    AccessPolicy(AccessSettings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
        this.denials = new Denials(clock);
    }

    private static <K, V> Cache<K, V> weak() {
        return Caffeine.newBuilder().executor(Runnable::run).weakValues().build();
    }

    AccessSettings settings() {
        return settings;
    }

    void findRegionOwnersBy(UnaryOperator<String> lookup) {
        regionOwners = lookup;
    }

    String regionOwner(String region) {
        return regionOwners.apply(region);
    }

    Denials denials() {
        return denials;
    }

    Permissions permissions(Caller caller) {
        boolean remote = caller.origin() == Caller.Origin.REMOTE;
        boolean named = !caller.principal().isEmpty();
        boolean page = isPage(caller, Spelling.FOLDED);
        Identity identity =
                new Identity(
                        remote ? "" : caller.application(),
                        caller.principal(),
                        caller.roles(),
                        caller.origin());
        UserAccount account =
                named || page
                        ? accounts.get(
                                named
                                        ? Caller.folded(caller.owner())
                                        : withoutPort(caller.application()),
                                key ->
                                        new UserAccount(
                                                new TokenBucket(settings.page().userRate(), clock)))
                        : null;
        TokenBucket rate = page && remote ? new TokenBucket(settings.page().rate(), clock) : null;
        return new Permissions(
                this,
                caller,
                compiled.get(identity, key -> compile(caller)),
                new UserLimits(this, caller, account, rate));
    }

    /* Anonymous pages at one address count as one user. */
    private static String withoutPort(String connection) {
        return connection.replaceFirst(":\\d+$", "");
    }

    private boolean isPage(Caller caller, Spelling spelling) {
        return (caller.origin() == Caller.Origin.REMOTE || !caller.principal().isEmpty())
                && settings.page().includes(caller, spelling);
    }

    /* The caller gets what it would get both if other spellings are the same user and if they are not. */
    private Grant[] compile(Caller caller) {
        Function<Action, Grant.Terms> exact = terms(caller, Spelling.EXACT);
        Function<Action, Grant.Terms> folded = terms(caller, Spelling.FOLDED);
        return Arrays.stream(Action.values())
                .map(
                        action ->
                                grants.get(
                                        exact.apply(action).within(folded.apply(action)),
                                        Grant::new))
                .toArray(Grant[]::new);
    }

    private Function<Action, Grant.Terms> terms(Caller caller, Spelling spelling) {
        List<PermissionRule> rules =
                caller.origin() == Caller.Origin.NODE
                        ? List.of()
                        : settings.rules().stream()
                                .filter(rule -> rule.appliesTo(caller, spelling))
                                .toList();
        boolean page = isPage(caller, spelling);
        return action -> Grant.Terms.of(settings, rules, caller, page, action);
    }
}
