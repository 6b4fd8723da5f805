package io.mpreg.engine.gate;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.TokenBucket;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.json.Utf8;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.trace.CarriedValues;
import java.util.HashSet;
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
 * The admission checks that every request passes before it reaches a system.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Gate {

    private static final int MAX_HEADERS = 1_000;
    private static final int MAX_HEADER_CHARACTERS = 128 << 10;
    private static final int MAX_CORRELATION_LENGTH = 256;

    private final GateSettings settings;
    private final AccessPolicy policy;

    public Gate(GateSettings settings) {
        this(settings, Clock.system());
    }

    public Gate(GateSettings settings, Clock clock) {
        this(settings, new AccessPolicy(settings.access(), clock));
    }

    private Gate(GateSettings settings, AccessPolicy policy) {
        this.settings = settings;
        this.policy = policy;
    }

    /** Returns a gate with the same permissions, for payloads that the node composes itself. */
    public Gate withoutPayloadLimit() {
        return new Gate(
                new GateSettings(Integer.MAX_VALUE, settings.access(), settings.topics()), policy);
    }

    /** Returns the permissions of a caller. They follow the rules, so a client can keep them. */
    public Permissions permissions(Caller caller) {
        return policy.permissions(caller);
    }

    /** Returns the configured permissions. */
    public AccessSettings configured() {
        return settings.access();
    }

    /**
     * Puts stored rules, limits and blocks in force for all later decisions, in the place of the
     * former ones. Things that are open need a {@linkplain OpenRights#review review}.
     */
    public void enforce(StoredAccess stored) {
        policy.enforce(stored);
    }

    /**
     * Returns the permissions that a caller would have under stored access, without any exemption.
     */
    public Permissions preview(StoredAccess stored, Caller caller) {
        AccessPolicy trial =
                new AccessPolicy(configured().withRules(configured().rules()), policy.clock());
        trial.enforce(stored);
        return trial.permissions(caller);
    }

    /** Returns whether a caller's user is blocked, without compiling any permissions. */
    public boolean isBlocked(Caller caller) {
        return !configured().exempts(caller)
                && policy.stored().blocked().contains(Caller.folded(caller.principal()));
    }

    /** Returns the buckets of the limited users, by their folded names. */
    public Map<String, TokenBucket> userRates() {
        return policy.rates();
    }

    /**
     * Returns the groups that count as roles, beside the node's own; empty if all do. Those of
     * stored rules are among them, or a denial would miss its subjects.
     */
    public Set<String> listedRoles() {
        Set<String> roles = new HashSet<>(configured().roles());
        if (!RoleNames.ALL.containsAll(roles)) {
            policy.stored().rules().stream()
                    .flatMap(
                            rule ->
                                    Stream.concat(
                                            rule.subjects().stream(), rule.exceptions().stream()))
                    .filter(subject -> subject.kind() == Subject.Kind.ROLE)
                    .forEach(subject -> roles.add(subject.name()));
        }
        RoleNames.ALL.forEach(roles::remove);
        return roles;
    }

    /** Sets the condition under which the node expects to learn of rules that it has missed. */
    public void awaitRulesWhile(BooleanSupplier starting) {
        policy.awaitRulesWhile(starting);
    }

    /**
     * Sets the source of a reason for which the node takes no work. Operators can still inspect it.
     */
    public void refuseWorkWhile(Supplier<Optional<String>> reason) {
        policy.outage = reason;
    }

    public OpenRights openRights() {
        return policy.open();
    }

    /** Sets the lookup of a region's owner, which must not block. */
    public void findRegionOwnersBy(UnaryOperator<String> lookup) {
        policy.findRegionOwnersBy(lookup);
    }

    /** Sets the lookup of the patterns that fill a queue, which must not block. */
    public void findQueuePatternsBy(Function<String, List<String>> lookup) {
        policy.queuePatterns = lookup;
    }

    /** Sets the lookup of a schedule's owner, which must not block. */
    public void findScheduleOwnersBy(Function<String, Optional<String>> lookup) {
        policy.scheduleOwners = lookup;
    }

    /** Sets the lookup of a function's providers, which must not block. */
    public void findProvidersBy(Function<String, List<FunctionOwner>> lookup) {
        policy.providers = lookup;
    }

    /** Sets the lookup of the applications that declare a function, which must not block. */
    public void findDeclarersBy(Function<String, List<FunctionOwner>> lookup) {
        policy.declarers = lookup;
    }

    public Denials denials() {
        return policy.denials();
    }

    /** Records the attempt to use a name below {@code mpreg.}, and returns its error. */
    public MpregException reserved(
            Caller caller, Action action, String name, String message, String field) {
        denials().record(caller, action, name, message);
        return MpregException.of(ErrorCode.FORBIDDEN, message, Map.of(field, name));
    }

    /**
     * Checks that a caller may publish or send on a topic.
     *
     * @throws io.mpreg.api.MpregAccessException {@link ErrorCode#FORBIDDEN} below {@code mpreg.},
     *     where only the node publishes
     */
    public void admitPublish(Caller caller, TopicName topic) {
        if (topic.isControl() && caller.origin() != Caller.Origin.NODE) {
            throw reserved(
                    caller,
                    Action.PUBLISH,
                    topic.value(),
                    "topic '"
                            + topic
                            + "' belongs to the control plane: only the node publishes below"
                            + " 'mpreg.'; choose a topic with another prefix",
                    "topic");
        }
        if (caller.origin() != Caller.Origin.NODE) {
            settings.topics().check(topic);
        }
    }

    /**
     * Checks that a caller may change a queue, send to it or consume from it.
     *
     * @throws io.mpreg.api.MpregAccessException {@link ErrorCode#FORBIDDEN} for the node's own
     *     queues below {@code mpreg.}
     */
    public void admitQueue(Caller caller, String queue) {
        if (QueueKind.of(queue).isReserved() && caller.origin() != Caller.Origin.NODE) {
            NameGrammar.checkQueue(queue);
            if (TemporaryQueue.isTemporary(queue)) {
                throw reserved(
                        caller,
                        Action.ADMINISTER,
                        queue,
                        "queue '"
                                + queue
                                + "' is temporary: createTemporary makes such a queue, and only the client that has made it consumes from it or changes it",
                        "queue");
            }
            String reason =
                    QueueKind.of(queue) == QueueKind.FUNCTION
                            ? "is reserved for a function by topic: register the function to create it, and publish to fill it; its limits are the keys mpreg.rpc.durable-*"
                            : QueueKind.of(queue).isSubscription()
                                    ? "is reserved for a persistent name: subscribe under the name to create it, set its patterns and get its messages, and publish to fill it; its limits are the keys mpreg.pubsub.durable-*"
                                    : "belongs to the node: only the node uses queues below 'mpreg.'; choose a name with another prefix";
            throw reserved(
                    caller, Action.ADMINISTER, queue, "queue '" + queue + "' " + reason, "queue");
        }
    }

    /**
     * Checks the headers of a message.
     *
     * @throws MpregRequestException {@link ErrorCode#BAD_REQUEST} if they are too many, too long,
     *     or unreadable for some clients
     */
    public void admitHeaders(Caller caller, Headers headers) {
        Map<String, String> all = headers.values();
        if (all.isEmpty()) {
            return;
        }
        if (all.size() > MAX_HEADERS) {
            throw MpregRequestException.field(
                    "headers", "there are " + all.size() + "; the limit is " + MAX_HEADERS);
        }
        long characters = 0;
        boolean carries = false;
        for (Map.Entry<String, String> header : all.entrySet()) {
            characters += header.getKey().length() + header.getValue().length();
            carries |= header.getKey().startsWith(Headers.CARRIED);
            // Remote headers were decoded from UTF-8, which cannot hold a lone surrogate.
            if (caller.origin() != Caller.Origin.REMOTE
                    && (Utf8.hasLoneSurrogate(header.getKey())
                            || Utf8.hasLoneSurrogate(header.getValue()))) {
                throw MpregRequestException.field(
                        "headers", "'" + header.getKey() + "' has half a character");
            }
        }
        if (carries) {
            CarriedValues.check(CarriedValues.in(all));
        }
        if (characters > MAX_HEADER_CHARACTERS) {
            throw MpregRequestException.field(
                    "headers",
                    "they have "
                            + characters
                            + " characters; the limit is "
                            + MAX_HEADER_CHARACTERS);
        }
        String correlation = all.get(Headers.CORRELATION_ID);
        if (correlation != null && correlation.length() > MAX_CORRELATION_LENGTH) {
            throw MpregRequestException.field(
                    Headers.CORRELATION_ID,
                    "it has "
                            + correlation.length()
                            + " characters; the limit is "
                            + MAX_CORRELATION_LENGTH);
        }
    }

    /**
     * Checks the size of a payload.
     *
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#PAYLOAD_TOO_LARGE}
     */
    public void admitPayload(Payload payload) {
        if (payload.sizeBound() > settings.maxPayload()) {
            admitSize(payload.size());
        }
    }

    /** Returns the size of the largest payload. */
    public int maxPayload() {
        return settings.maxPayload();
    }

    /** Returns whether a payload size is within the limit. */
    public boolean holds(long bytes) {
        return bytes <= settings.maxPayload();
    }

    /**
     * Checks the size of a payload before it is built.
     *
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#PAYLOAD_TOO_LARGE}
     */
    public void admitSize(long bytes) {
        if (bytes > settings.maxPayload()) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "the payload has "
                            + bytes
                            + " bytes; the limit is "
                            + settings.maxPayload()
                            + " (mpreg.transport.max-payload)",
                    Map.of("limit", settings.maxPayload(), "bytes", bytes));
        }
    }
}
