package io.mpreg.engine.route;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.route.Explanation;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.topic.TopicName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Explains the router's decisions. An explanation lists only receivers that a real operation
 * reaches.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class Explainer {

    private static final InterestKind QUEUE = InterestKind.QUEUE_BINDING;

    private final NodeInfo node;
    private final BiFunction<TopicName, MessageKind, RouteSelection> decision;

    /** Creates an explainer that asks the router through {@code decision}. */
    Explainer(NodeInfo node, BiFunction<TopicName, MessageKind, RouteSelection> decision) {
        this.node = node;
        this.decision = decision;
    }

    /**
     * Explains the route of a message.
     *
     * @param guarantee with FIRE_AND_FORGET a publication reaches only the queues whose binding
     *     takes all
     */
    Explanation explain(TopicName topic, MessageKind kind, Guarantee guarantee) {
        Predicate<Interest> copied =
                one ->
                        one.kind() == QUEUE
                                && (guarantee != Guarantee.FIRE_AND_FORGET
                                        || one.guaranteeForAll().isPresent());
        RouteSelection first = decision.apply(topic, kind);
        List<RouteSelection> all = new ArrayList<>(List.of(first));
        if (kind == MessageKind.PUBSUB && !topic.isControl()) {
            all.add(decision.apply(topic, MessageKind.QUEUE));
        }
        List<Explanation.Receiver> receivers = new ArrayList<>();
        Set<Interest> listed = new HashSet<>();
        double latency = 0;
        for (int i = 0; i < all.size(); i++) {
            RouteResult result = all.get(i).result(0);
            for (Target target : result.targets()) {
                if (isSpareQueue(target.interest(), result, guarantee)) {
                    continue;
                }
                if ((i == 0 || copied.test(target.interest())) && listed.add(target.interest())) {
                    latency = Math.max(latency, result.estimatedLatencyMs());
                    receivers.add(receiver(target));
                }
            }
        }
        // Go backwards: the second selection has the more specific reasons for queues.
        List<Explanation.Exclusion> excluded = new ArrayList<>();
        for (int i = all.size() - 1; i >= 0; i--) {
            for (RouteSelection.Excluded out : all.get(i).excluded()) {
                boolean isOther = i > 0 && !copied.test(out.match().interest());
                if (!isOther && listed.add(out.match().interest())) {
                    excluded.add(exclusion(out));
                }
            }
        }
        RouteResult main = first.result(0);
        return new Explanation(
                topic.value(), receivers, excluded, main.path(), latency, main.policy());
    }

    private static Explanation.Receiver receiver(Target target) {
        Interest interest = target.interest();
        return new Explanation.Receiver(
                system(interest),
                interest.id(),
                target.node(),
                target.cluster(),
                target.pattern().value(),
                why(target));
    }

    private Explanation.Exclusion exclusion(RouteSelection.Excluded out) {
        Interest interest = out.match().interest();
        Reach reach = interest.reach();
        return new Explanation.Exclusion(
                system(interest),
                interest.id(),
                reach.node().isEmpty() ? node.node() : reach.node(),
                reach.cluster().isEmpty() ? node.cluster() : reach.cluster(),
                out.match().pattern().value(),
                out.reason());
    }

    /* A function that topics call is a group of subscriptions to the router. */
    private static boolean isTrigger(Interest interest) {
        return interest.kind() == InterestKind.SUBSCRIPTION
                && interest.id().startsWith(Permissions.FUNCTION_GROUP);
    }

    /* The queue of a function stands for it only while it has no provider, and takes no plain publication. */
    private static boolean isSpareQueue(Interest interest, RouteResult route, Guarantee guarantee) {
        return isTrigger(interest)
                && interest.isOnEveryNode()
                && (guarantee == Guarantee.FIRE_AND_FORGET
                        || route.targets().stream()
                                .map(Target::interest)
                                .anyMatch(
                                        other ->
                                                !other.isOnEveryNode()
                                                        && other.id().equals(interest.id())));
    }

    private static MpregSystem system(Interest interest) {
        return isTrigger(interest) ? MpregSystem.RPC : interest.system();
    }

    private static String why(Target target) {
        Interest interest = target.interest();
        Reach reach = interest.reach();
        String way =
                reach.isLocal()
                        ? "here"
                        : reach.federationPath().isEmpty()
                                ? "by way of " + reach.path()
                                : "by way of clusters " + reach.federationPath();
        return (isTrigger(interest) ? InterestKind.PROVIDER : interest.kind())
                + ", pattern '"
                + target.pattern()
                + "' matches, reached "
                + way
                + interest.remark().map(remark -> "; " + remark).orElse("");
    }
}
