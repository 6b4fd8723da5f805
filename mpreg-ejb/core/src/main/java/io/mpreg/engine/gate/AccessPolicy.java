package io.mpreg.engine.gate;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.mpreg.engine.gate.Subject.Spelling;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.TokenBucket;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Compiles the settings and the stored rules into the permissions of callers.
 *
 * <p><b>Bounds.</b> Rights, grants and accounts are held weakly, so they last as long as a client
 * uses them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class AccessPolicy {
    /** The parts of a caller that rules can see. */
    private record Identity(
            String application,
            String principal,
            Set<String> roles,
            Caller.Origin origin,
            Optional<String> baseName) {}

    /** The stored access, with the buckets of its rates. */
    private record InForce(StoredAccess stored, Map<String, TokenBucket> rates) {}

    private final AccessSettings settings;
    private final Clock clock;
    private final Denials denials;
    private final Cache<Grant.Terms, Grant> grants = weak();
    private final Cache<Identity, Rights> rights = weak();
    private final Cache<String, UserLimits.Account> accounts = weak();
    private final OpenRights open = new OpenRights();
    private volatile InForce inForce = new InForce(StoredAccess.NONE, Map.of());
    private volatile BooleanSupplier starting = () -> false;
    private volatile UnaryOperator<String> regionOwners = region -> "";
    volatile Function<String, List<String>> queuePatterns = queue -> List.of();
    volatile Function<String, Optional<String>> scheduleOwners = schedule -> Optional.empty();
    volatile Function<String, List<FunctionOwner>> providers = function -> List.of();
    volatile Function<String, List<FunctionOwner>> declarers = function -> List.of();
    volatile Supplier<Optional<String>> outage = Optional::empty;

    AccessPolicy(AccessSettings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
        this.denials = new Denials(clock);
    }

    private static <K, V> Cache<K, V> weak() {
        return Caffeine.newBuilder().executor(Runnable::run).weakValues().build();
    }

    Clock clock() {
        return clock;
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

    OpenRights open() {
        return open;
    }

    StoredAccess stored() {
        return inForce.stored;
    }

    Map<String, TokenBucket> rates() {
        return inForce.rates;
    }

    /* An identity that the loop misses is compiled after the assignment. */
    synchronized void enforce(StoredAccess stored) {
        Map<String, TokenBucket> rates = new HashMap<>(inForce.rates);
        rates.entrySet()
                .removeIf(
                        old ->
                                stored.rates().getOrDefault(old.getKey(), 0)
                                        != old.getValue().rate());
        stored.rates()
                .forEach(
                        (user, rate) ->
                                rates.computeIfAbsent(user, any -> new TokenBucket(rate, clock)));
        inForce = new InForce(stored, Map.copyOf(rates));
        rights.asMap().values().forEach(Rights::outdate);
    }

    void awaitRulesWhile(BooleanSupplier condition) {
        starting = condition;
    }

    boolean awaitsRules() {
        return settings.secured() && starting.getAsBoolean();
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
                        caller.origin(),
                        caller.baseName());
        UserLimits.Account account =
                named || page
                        ? accounts.get(
                                named
                                        ? Caller.folded(caller.owner())
                                        : withoutPort(caller.application()),
                                key ->
                                        new UserLimits.Account(
                                                new TokenBucket(settings.page().userRate(), clock)))
                        : null;
        TokenBucket rate = page && remote ? new TokenBucket(settings.page().rate(), clock) : null;
        Rights own = rights.get(identity, key -> new Rights(() -> compile(caller)));
        return new Permissions(this, caller, own, new UserLimits(this, caller, own, account, rate));
    }

    /* Anonymous pages at one address count as one user. */
    private static String withoutPort(String connection) {
        return connection.replaceFirst(":\\d+$", "");
    }

    private boolean isPage(Caller caller, Spelling spelling) {
        return (caller.origin() == Caller.Origin.REMOTE || !caller.principal().isEmpty())
                && settings.page().includes(caller, spelling);
    }

    private Rights.Compiled compile(Caller caller) {
        InForce now = settings.exempts(caller) ? new InForce(StoredAccess.NONE, Map.of()) : inForce;
        String user = Caller.folded(caller.principal());
        boolean blocked = now.stored.blocked().contains(user);
        Function<Action, Grant.Terms> terms =
                blocked ? action -> Grant.Terms.BLOCKED : terms(caller, now.stored);
        List<Grant> all =
                Arrays.stream(Action.values())
                        .map(action -> grants.get(terms.apply(action), Grant::new))
                        .toList();
        // Whoever may cancel every workflow may signal it, unless a rule denies that.
        boolean total =
                Action.all().stream()
                                .allMatch(
                                        action ->
                                                grants.get(terms.apply(action), Grant::new)
                                                        .isTotal())
                        && terms.apply(Action.SIGNAL).denying().isEmpty();
        return new Rights.Compiled(
                all,
                total,
                blocked,
                caller.origin() == Caller.Origin.REMOTE ? now.rates.get(user) : null);
    }

    /* The caller gets what it would get both if other spellings are the same user and if they are not. */
    private Function<Action, Grant.Terms> terms(Caller caller, StoredAccess stored) {
        Function<Action, Grant.Terms> exact = terms(caller, stored, Spelling.EXACT);
        Function<Action, Grant.Terms> folded = terms(caller, stored, Spelling.FOLDED);
        return action -> exact.apply(action).within(folded.apply(action));
    }

    private Function<Action, Grant.Terms> terms(
            Caller caller, StoredAccess stored, Spelling spelling) {
        List<PermissionRule> configured = applying(settings.rules(), caller, spelling);
        List<PermissionRule> added = applying(stored.rules(), caller, spelling);
        boolean page = isPage(caller, spelling);
        return action ->
                Grant.Terms.of(settings, joined(configured, added, action), caller, page, action);
    }

    private static List<PermissionRule> applying(
            List<PermissionRule> rules, Caller caller, Spelling spelling) {
        return caller.origin() == Caller.Origin.NODE
                ? List.of()
                : rules.stream().filter(rule -> rule.appliesTo(caller, spelling)).toList();
    }

    /* A configured allow rule confines its callers, and a stored one must not undo that. */
    private static List<PermissionRule> joined(
            List<PermissionRule> configured, List<PermissionRule> stored, Action action) {
        boolean confined =
                configured.stream()
                        .anyMatch(rule -> rule.allows() && rule.actions().contains(action));
        return Stream.concat(
                        configured.stream(),
                        stored.stream().filter(rule -> !(confined && rule.allows())))
                .toList();
    }
}
