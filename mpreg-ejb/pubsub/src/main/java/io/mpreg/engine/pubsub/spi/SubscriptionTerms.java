package io.mpreg.engine.pubsub.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.DataSources;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.route.MessageFilter;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicPattern;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The validated options of a subscription. */
public record SubscriptionTerms(
        PatternSet patterns,
        MessageFilter filter,
        Optional<String> group,
        SlowConsumerPolicy onSlow,
        @Nullable String coalesceBy,
        long credit) {

    /** The credit of a subscription without flow control. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    private static final int MAX_ID_BYTES = 256;

    public static SubscriptionTerms of(SubscriptionSpec spec, PubSubSettings settings) {
        spec.id().ifPresent(id -> checkId("subscription", id));
        spec.group().ifPresent(group -> checkId("group", group));
        spec.durable().ifPresent(name -> checkId("durable", name));
        if (spec.patterns().isEmpty() || spec.patterns().size() > settings.maxPatterns()) {
            throw MpregRequestException.field(
                    "patterns",
                    "there are "
                            + spec.patterns().size()
                            + ", 1 to "
                            + settings.maxPatterns()
                            + " are allowed");
        }
        if (spec.backlog().isNegative()) {
            throw MpregRequestException.field("backlog", "it is negative");
        }
        if (spec.credit().isPresent() && spec.credit().getAsInt() < 0) {
            throw MpregRequestException.field("credit", "it is negative");
        }
        if (spec.durable().isPresent() && spec.group().isPresent()) {
            throw MpregRequestException.field(
                    "durable", "a member of a group cannot have a durable name");
        }
        if (spec.persistent() && spec.durable().isEmpty()) {
            throw MpregRequestException.field(
                    "persistent", "it needs a durable name under which to keep messages");
        }
        if (spec.shared() && !spec.persistent()) {
            throw MpregRequestException.field(
                    "shared",
                    "only a persistent durable name can be shared; set durable and persistent, or use a group");
        }
        boolean keyed =
                spec.onSlow() == SlowConsumerPolicy.COALESCE
                        || (spec.group().isPresent() && spec.choice() == GroupChoice.STICKY);
        if (keyed && spec.keyHeader().isEmpty()) {
            throw MpregRequestException.field(
                    "keyHeader", "it is needed to coalesce messages or to stick to a member");
        }
        return stored(spec);
    }

    /** Returns the terms of a spec that was accepted earlier, perhaps under other limits. */
    public static SubscriptionTerms stored(SubscriptionSpec spec) {
        List<TopicPattern> patterns = spec.patterns().stream().map(TopicPattern::of).toList();
        return new SubscriptionTerms(
                new PatternSet(patterns),
                MessageFilter.of(spec.filter(), spec.selector().orElse("")),
                spec.group(),
                spec.onSlow(),
                spec.onSlow() == SlowConsumerPolicy.COALESCE
                        ? spec.keyHeader().orElseThrow()
                        : null,
                spec.credit().isPresent() ? spec.credit().getAsInt() : UNLIMITED);
    }

    /**
     * Refuses BLOCK for a remote subscriber: publishers wait only for subscribers in their own
     * process.
     */
    public void check(Caller caller) {
        if (onSlow == SlowConsumerPolicy.BLOCK && caller.origin() == Caller.Origin.REMOTE) {
            throw MpregRequestException.field(
                    "onSlow",
                    "BLOCK makes publishers wait, so only subscribers in the process of the node"
                            + " may use it; choose DROP_OLDEST, DROP_NEWEST, COALESCE or"
                            + " DISCONNECT");
        }
    }

    /** Checks that the subscriber may receive every topic of the patterns, and join the group. */
    public void authorize(Permissions permissions) {
        if (!permissions.isUnrestricted()) {
            patterns.patterns().forEach(permissions::authorizeSubscription);
            group.ifPresent(permissions::authorizeGroup);
            checkHiddenSenders();
        }
    }

    /**
     * Returns the check of an open subscription. One that follows a readable region fails with the
     * right to read it, because it would otherwise only fall silent.
     */
    public Runnable recheck(Permissions permissions) {
        List<String> regions =
                !patterns.seesControl()
                        ? List.of()
                        : patterns.patterns().stream()
                                .flatMap(pattern -> DataSources.followedRegion(pattern).stream())
                                .filter(region -> permissions.allows(Action.CACHE_READ, region))
                                .toList();
        return () -> {
            authorize(permissions);
            regions.forEach(region -> permissions.authorize(Action.CACHE_READ, region));
        };
    }

    /* The sender of an event may be hidden from the subscriber, and LIKE could spell it out. */
    private void checkHiddenSenders() {
        if (patterns.seesControl() && filter.selector().names(Headers.PRINCIPAL)) {
            throw MpregException.of(
                    ErrorCode.FORBIDDEN,
                    "selector: on the node's own topics it may not name 'principal'; compare that header in the listener",
                    Map.of("field", "selector"));
        }
    }

    /** Tells the router that a registered receiver now has these terms. */
    public void succeed(SubscriptionTerms before, Router router) {
        if (!filter.equals(before.filter)) {
            patterns.patterns().forEach(router::filterChanged);
        }
    }

    /** Returns whether a message on a matching topic is meant for the subscriber. */
    public boolean wants(UnifiedMessage message) {
        return patterns.sees(message.topic()) && filter.passes(message);
    }

    /** Returns whether a message on any topic is meant for the subscriber. */
    public boolean covers(UnifiedMessage message) {
        return patterns.matches(message.topic()) && filter.passes(message);
    }

    /** Returns the credit that a subscriber asks for, if it is valid. */
    public static int checkCredit(int messages) {
        if (messages < 1) {
            throw MpregRequestException.field("n", "it must be at least 1, was " + messages);
        }
        return messages;
    }

    private static void checkId(String field, String id) {
        if (id.isEmpty() || id.getBytes(StandardCharsets.UTF_8).length > MAX_ID_BYTES) {
            throw MpregRequestException.field(
                    field, "it must have 1 to " + MAX_ID_BYTES + " bytes");
        }
    }
}
