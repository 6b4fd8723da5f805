package io.mpreg.engine.gate;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The gate as one client sees it: every decision about that client is made here, by the rules that
 * are in force at that moment.
 *
 * <p><b>Failure.</b> The {@code authorize} methods record a denial and throw {@link
 * ErrorCode#FORBIDDEN}. The predicates record nothing.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Permissions {
    /** The name on which {@link Action#MONITOR} shows the calls and events of other users. */
    public static final String OTHERS = "monitor.others";

    /** The name on which {@link Action#TRANSPORT} changes rules, limits and blocks. */
    public static final String CHANGE = "security.change";

    /** The reason that a blocked user is given. */
    private static final String BLOCKED =
            "an administrator has blocked this user until further notice";

    /** The prefix of the subscriber groups through which topics call functions. */
    public static final String FUNCTION_GROUP = "function ";

    private static final int MAX_FUNCTION_IN_GROUP = 200;

    private static final int MAX_SHOWN_LENGTH = 1024;
    private static final long RETRY_AFTER_MS = 1_000;

    private final AccessPolicy policy;
    private final Caller caller;
    private final Rights rights;
    private final UserLimits limits;

    /** The temporary queues of this client, on which it needs no right. */
    private final Predicate<String> temporaries;

    Permissions(AccessPolicy policy, Caller caller, Rights rights, UserLimits limits) {
        this(policy, caller, rights, limits, name -> false);
    }

    private Permissions(
            AccessPolicy policy,
            Caller caller,
            Rights rights,
            UserLimits limits,
            Predicate<String> temporaries) {
        this.temporaries = temporaries;
        this.policy = policy;
        this.caller = caller;
        this.rights = rights;
        this.limits = limits;
    }

    /** Returns these permissions with every right on the temporary queues of one client. */
    public Permissions withTemporaries(Predicate<String> temporaryQueues) {
        return new Permissions(
                policy, caller, rights, limits, name -> temporaryQueues.test(name) && !isBlocked());
    }

    public Caller caller() {
        return caller;
    }

    public UserLimits limits() {
        return limits;
    }

    public AccessSettings settings() {
        return policy.settings();
    }

    /** Returns whether every action is allowed on every name. */
    public boolean isUnrestricted() {
        return rights.isUnrestricted();
    }

    /** Returns the rules of the registry, which {@link #settings} lacks. */
    public List<PermissionRule> storedRules() {
        return policy.stored().rules();
    }

    /**
     * Returns an object that stays the same instance while the rules stay, for keeping decisions.
     */
    public Object edition() {
        return rights.present();
    }

    public boolean isBlocked() {
        return rights.present().blocked();
    }

    /**
     * Checks that the caller may connect, or make a request without a connection.
     *
     * @throws MpregException {@link ErrorCode#FORBIDDEN} for a blocked user; {@link
     *     ErrorCode#UNAVAILABLE} while a starting node expects rules
     */
    public void admit() {
        if (caller.origin() != Caller.Origin.REMOTE) {
            return;
        }
        checkNotBlocked();
        if (policy.awaitsRules()
                && !caller.hasRole(RoleNames.ADMIN)
                && !caller.hasRole(RoleNames.OPERATOR)) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the node is starting, and waits for the rules of its cluster; try again",
                    Map.of("uncertain", false, "retryAfterMs", RETRY_AFTER_MS));
        }
    }

    /** Admits a request without a connection, and counts it against the caller's rates. */
    public void admitRequest() {
        admit();
        limits.charge(1);
        limits.chargeUser();
    }

    private void checkNotBlocked() {
        if (isBlocked()) {
            policy.denials().refusedConnection(caller.principal(), caller.application(), BLOCKED);
            throw blockError();
        }
    }

    /** Returns the refusal of a blocked user's connection. */
    public static MpregException blockError() {
        return MpregException.of(ErrorCode.FORBIDDEN, BLOCKED, Map.of("blocked", true));
    }

    /**
     * Has something that stays open authorized again whenever the rules change. What a blocked user
     * has open over a connection ends with that connection instead, so that its client can restore
     * it later.
     *
     * @param check calls the {@code authorize} methods; it must not block
     * @param end ends the thing with the denial; it runs once at most, on a worker
     */
    public OpenRights.Watch watch(Runnable check, Consumer<MpregException> end) {
        return switch (caller.origin()) {
            case NODE -> policy.open().none();
            case LOCAL -> policy.open().add(check, end);
            case REMOTE ->
                    policy.open()
                            .add(
                                    () -> {
                                        if (!isBlocked()) {
                                            check.run();
                                        }
                                    },
                                    end);
        };
    }

    /** Runs an action once, on a worker, when the rules let a failed {@link #watch} pass again. */
    public OpenRights.Watch awaitRight(Runnable check, Runnable resume) {
        return policy.open().await(check, resume);
    }

    /** Has a connection ended when its user is blocked. */
    public OpenRights.Watch watchConnection(Consumer<MpregException> end) {
        return caller.origin() == Caller.Origin.REMOTE && !caller.principal().isEmpty()
                ? policy.open().add(this::checkNotBlocked, end)
                : policy.open().none();
    }

    /** Returns whether the caller is a member of the profile for public pages. */
    public boolean isPage() {
        return grant(Action.CALL).source() == Grant.Source.PROFILE;
    }

    /** Returns whether an action is allowed on a topic or name. */
    public boolean allows(Action action, String name) {
        return (isUnrestricted() || grant(action).allows(name) || temporaries.test(name))
                && (action != Action.CACHE_WRITE || passesGuard(name));
    }

    /** Returns whether a region is not guarded, or is guarded for the caller's application. */
    public boolean passesGuard(String region) {
        return !GuardedRegions.isGuarded(region)
                || (caller.origin() == Caller.Origin.LOCAL
                        && (region.startsWith(GuardedRegions.prefix(caller.application()))
                                || isOfOtherVersion(region)));
    }

    private boolean isOfOtherVersion(String region) {
        return caller.baseName().isPresent()
                && GuardedRegions.application(region).filter(caller::isApplication).isPresent();
    }

    /** Checks {@link #passesGuard}, which no role or rule can overrule. */
    public void authorizeGuard(Action action, String region) {
        if (!passesGuard(region)) {
            throw deny(
                    action,
                    region,
                    "the region is guarded: only the application in the server that its name contains can use it");
        }
    }

    /** Returns whether a role or rule allows an action on any name; a denial may still apply. */
    public boolean allowsAny(Action action) {
        return !grant(action).isEmpty();
    }

    /** Returns whether a rule denies an action on any name. */
    public boolean hasDenials(Action action) {
        return grant(action).hasDenials();
    }

    /** Returns whether a rule denies an action on this name. */
    public boolean isDenied(Action action, String name) {
        return !isUnrestricted() && grant(action).denies(name);
    }

    /** Returns whether the caller may know of a queue. */
    public boolean seesQueue(String queue) {
        return allows(Action.BROWSE, queue) || usesQueue(queue) || allows(Action.ADMINISTER, queue);
    }

    /** Returns whether the caller may send to a queue or consume from it. */
    public boolean usesQueue(String queue) {
        return allows(Action.SEND, queue) || allows(Action.CONSUME, queue);
    }

    /** Returns whether the caller may know of a region. */
    public boolean seesRegion(String region) {
        return allows(Action.CACHE_READ, region)
                || allows(Action.CACHE_WRITE, region)
                || allows(Action.ADMINISTER, region);
    }

    /**
     * Returns whether the caller may know of a function. A viewer knows of those that no rule
     * hides.
     */
    public boolean seesFunction(String function) {
        return sees(Action.CALL, function);
    }

    /**
     * Returns whether the caller may know of the name of an action. A viewer knows of those that no
     * rule hides.
     */
    public boolean sees(Action action, String name) {
        Grant use = grant(action);
        return use.allows(name)
                || (oversees() && use.source() == Grant.Source.ROLE && !use.denies(name));
    }

    /** Returns whether the caller may see the calls and events of other users. */
    public boolean oversees() {
        return allows(Action.MONITOR, OTHERS);
    }

    /** Returns whether the caller may see all calls of all users, with arguments and results. */
    public boolean overseesAllCalls() {
        return oversees() && (grant(Action.CALL).isTotal() || grant(Action.CALL).isDefault());
    }

    /** Returns whether a thing is the caller's, or has no owner and so is open to all clients. */
    public boolean owns(String owner) {
        return owner.isEmpty() ? !isPage() : caller.isOwner(owner);
    }

    /** Returns whether the caller may see the progress and the result of a call. */
    public boolean seesCall(String owner, String function) {
        return (owns(owner) || oversees()) && seesFunction(function);
    }

    /** Returns whether the caller may provide a function that another owner provides. */
    public boolean mayShareFunction(String function) {
        return allows(Action.ADMINISTER, function)
                && (caller.principal().isEmpty()
                        || caller.hasRole(RoleNames.ADMIN)
                        || grant(Action.ADMINISTER).source() == Grant.Source.RULES);
    }

    List<FunctionOwner> providersOf(String function) {
        return policy.providers.apply(function);
    }

    /* On an open node anybody can be anybody, so a declaration proves nothing. */
    List<FunctionOwner> declarersOf(String function) {
        return settings().secured() ? policy.declarers.apply(function) : List.of();
    }

    /** Checks an action on a topic or name. */
    public void authorize(Action action, String name) {
        if (!allows(action, name)) {
            if (action == Action.CACHE_WRITE) {
                authorizeGuard(action, name);
            }
            throw refusal(action, name, grant(action).denyingRule(name));
        }
        if (action == Action.SEND
                && !isUnrestricted()
                && QueueKind.of(name) == QueueKind.SCHEDULE) {
            authorizeRun(name.substring(MpregSchedule.QUEUES.length()));
        }
        if (action == Action.PUBLISH || action == Action.SEND) {
            admitWork();
        }
    }

    /**
     * Checks that the node takes work. Receivers may stay and wait, and operators can inspect it.
     *
     * @throws MpregException {@link ErrorCode#UNAVAILABLE} on an overruled node of a pair
     */
    public void admitWork() {
        Optional<String> outage = policy.outage.get();
        if (outage.isPresent() && caller.origin() != Caller.Origin.NODE) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, outage.get(), Map.of("uncertain", false));
        }
    }

    /* Each message in the queue of a scheduled method runs that method. */
    private void authorizeRun(String schedule) {
        Optional<String> owner = policy.scheduleOwners.apply(schedule);
        if (owner.filter(caller::isOwner).isEmpty()) {
            authorize(Action.SCHEDULE, schedule);
            authorizeOwned(Action.ADMINISTER, schedule, owner.orElse(""), true);
        }
    }

    /**
     * Checks that one allowed pattern covers a subscription's pattern, and that no denied one
     * overlaps it.
     */
    public void authorizeSubscription(TopicPattern pattern) {
        Grant grant = grant(Action.SUBSCRIBE);
        if (!grant.covers(pattern)) {
            throw refusal(Action.SUBSCRIBE, pattern.value(), grant.denyingRule(pattern));
        }
    }

    /**
     * Checks that the caller may join a group of subscribers, which takes messages from the other
     * members.
     */
    public void authorizeGroup(String group) {
        if (grant(Action.CONSUME).isEmpty()
                && grant(Action.SUBSCRIBE).source() != Grant.Source.RULES) {
            throw deny(
                    Action.SUBSCRIBE,
                    group,
                    "viewers and public pages join no groups; subscribe without one");
        }
    }

    /** Checks that a group named by a client does not take the messages of a function. */
    public void authorizeChosenGroup(String group) {
        if (group.startsWith(FUNCTION_GROUP)
                && !mayShareFunction(group.substring(FUNCTION_GROUP.length()))) {
            throw deny(
                    Action.SUBSCRIBE,
                    group,
                    "this group belongs to a function; choose another name");
        }
    }

    /**
     * Checks that the caller may create a temporary queue, or send to one. No rule can name such a
     * queue in advance, so the right to use any queue will do, or a rule that allows subscribing.
     */
    public void authorizeTemporary(Action action, String queue) {
        boolean subscribes =
                action == Action.CONSUME
                        && allowsAny(Action.SUBSCRIBE)
                        && grant(Action.SUBSCRIBE).source() == Grant.Source.RULES;
        if (subscribes || allowsAny(Action.SEND) || allowsAny(Action.CONSUME)) {
            authorizeUnlessDenied(action, queue);
        } else {
            authorize(action, queue);
        }
    }

    /** Checks only that no rule denies an action. */
    public void authorizeUnlessDenied(Action action, String name) {
        if (isDenied(action, name)) {
            authorize(action, name);
        }
    }

    /**
     * Checks an action that an owner needs no right for, unless a rule denies it.
     *
     * @param uses whether the caller may work with the thing at all
     */
    public void authorizeOwned(Action action, String name, String owner, boolean uses) {
        if (uses && owns(owner)) {
            authorizeUnlessDenied(action, name);
        } else if (uses && grant(action).isDefault() && !allows(action, name)) {
            String role = RoleDefaults.leastRole(action);
            throw deny(
                    action,
                    name,
                    "it belongs to somebody else; this needs the role " + role + " or a rule",
                    Map.of("role", role));
        } else {
            authorize(action, name);
        }
    }

    /** Checks that the caller may read the messages of a queue or the entries of a region. */
    public void authorizeRead(Action action, String name) {
        authorize(action, name);
        if (action == Action.CACHE_READ) {
            authorizeGuard(action, name);
        }
        if (!reads(action, name)) {
            throw deny(
                    action,
                    name,
                    "it holds calls of other users, or topics that the caller may not subscribe to");
        }
    }

    /**
     * Returns whether the caller may read a queue or region, and also the source of its contents.
     */
    public boolean reads(Action action, String name) {
        if (action == Action.CACHE_READ && !passesGuard(name)) {
            return false;
        }
        return isUnrestricted()
                || temporaries.test(name)
                || (allows(action, name) && DataSources.readsContents(this, action, name));
    }

    /**
     * Checks that the caller may save a queue in a backup. Unless it {@link #reads} the queue, each
     * message needs {@link #authorizeSaving(String, String)} too.
     */
    public void authorizeSaving(String queue) {
        if (QueueKind.of(queue).isSubscription() && oversees() && subscribesToAllOf(queue)) {
            authorize(Action.BROWSE, queue);
        } else {
            authorizeRead(Action.BROWSE, queue);
        }
    }

    /**
     * Checks that the caller may save a message of a persistent name, which may stem from a former
     * pattern.
     */
    public void authorizeSaving(String queue, String topic) {
        if (topic.startsWith(TopicName.CONTROL_PREFIX) || !allows(Action.SUBSCRIBE, topic)) {
            authorizeRead(Action.BROWSE, queue);
        }
    }

    public boolean subscribesTo(TopicPattern pattern) {
        return grant(Action.SUBSCRIBE).covers(pattern);
    }

    /** Returns whether the caller may subscribe to each pattern that fills a queue. */
    boolean subscribesToAllOf(String queue) {
        return policy.queuePatterns.apply(queue).stream()
                .map(TopicPattern::of)
                .allMatch(grant(Action.SUBSCRIBE)::covers);
    }

    /**
     * Checks that the caller may remove the patterns that guard the messages of a JMS subscription.
     */
    public void authorizeUnbinding(String queue) {
        policy.queuePatterns.apply(queue).stream()
                .map(TopicPattern::of)
                .forEach(this::authorizeSubscription);
    }

    /** Returns whether the caller has made a region of this node. */
    boolean madeRegion(String region) {
        String owner = policy.regionOwner(region);
        return !owner.isEmpty() && owns(owner);
    }

    /**
     * Records a denial that fails no request: a message was kept from one of its receivers.
     *
     * @param sender the user who has sent the message; empty if there is none
     */
    public void recordWithheld(String sender, Action action, String name, String reason) {
        // The denial of an event would cause the next event.
        if (!name.startsWith(TopicName.CONTROL_PREFIX)) {
            policy.denials()
                    .record(
                            new Denials.Denial(
                                    shown(sender),
                                    caller.application(),
                                    action.word(),
                                    shown(name),
                                    shown(reason)));
        }
    }

    private static String shown(String text) {
        return text.substring(0, Math.min(text.length(), MAX_SHOWN_LENGTH));
    }

    /** Records a denial and returns its error. */
    public MpregException deny(Action action, String name, String reason) {
        return deny(action, name, reason, Map.of());
    }

    private MpregException deny(Action action, String name, String reason, Map<String, ?> more) {
        String shown = shown(name);
        String message =
                caller.label() + " is denied " + action.word() + " on '" + shown + "': " + reason;
        policy.denials().record(caller, action, shown, message);
        Map<String, Object> details = new HashMap<>(more);
        details.put("action", action.word());
        details.put("name", shown);
        return MpregException.of(ErrorCode.FORBIDDEN, message, details);
    }

    private MpregException refusal(Action action, String name, Optional<String> rule) {
        if (isBlocked()) {
            return deny(action, name, BLOCKED, Map.of("blocked", true));
        }
        if (rule.isPresent()) {
            return deny(
                    action,
                    name,
                    "the rule '" + rule.get() + "' forbids it",
                    Map.of("rule", rule.get()));
        }
        String role = RoleDefaults.leastRole(action);
        return switch (grant(action).source()) {
            case ROLE ->
                    deny(
                            action,
                            name,
                            "this needs the role " + role + " or a rule",
                            Map.of("role", role));
            case RULES ->
                    deny(
                            action,
                            name,
                            "no rule that allows it covers this name (mpreg.security.rule.*)");
            case SPELLING ->
                    deny(
                            action,
                            name,
                            "a rule names this user in another spelling; log in with the name as the rule has it");
            case PROFILE -> deny(action, name, "the profile public-page does not list it");
        };
    }

    @SuppressWarnings("EnumOrdinal") // indexes a list in memory
    Grant grant(Action action) {
        return rights.present().grants().get(action.ordinal());
    }

    /** Returns the group in which the providers of a function subscribe to its topics. */
    public static String functionGroup(String function) {
        return FUNCTION_GROUP
                + (function.length() <= MAX_FUNCTION_IN_GROUP
                        ? function
                        : function.substring(0, MAX_FUNCTION_IN_GROUP) + "#" + function.hashCode());
    }
}
