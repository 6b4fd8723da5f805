package io.mpreg.engine.federation.carrier;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Priority;
import io.mpreg.engine.federation.rule.Export;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.topic.TopicName;

/**
 * The policy prefer-local between clusters. As between nodes, a local subscriber displaces only
 * subscribers, and a local queue only queues.
 */
final class LocalPreference {
    private LocalPreference() {}

    /** Returns whether a send by topic stays in this cluster. */
    static boolean keepsSend(UnifiedRouter router, TopicName topic) {
        return displaces(router, topic, MessageKind.QUEUE, Priority.NORMAL);
    }

    /** Returns whether local receivers displace all that a publication may have in a cluster. */
    static boolean keepsPublication(
            UnifiedRouter router,
            TopicName topic,
            Priority priority,
            Guarantee guarantee,
            Export export) {
        boolean subscribers = export.subscribed() || !export.current();
        boolean queues =
                guarantee != Guarantee.FIRE_AND_FORGET && (export.bound() || !export.current());
        return guarantee != Guarantee.QUORUM
                && (!subscribers || displaces(router, topic, MessageKind.PUBSUB, priority))
                && (!queues || displaces(router, topic, MessageKind.QUEUE, priority));
    }

    private static boolean displaces(
            UnifiedRouter router, TopicName topic, MessageKind kind, Priority priority) {
        InterestKind receiver =
                kind == MessageKind.QUEUE ? InterestKind.QUEUE_BINDING : InterestKind.SUBSCRIPTION;
        return router.prefersLocal(topic, kind, priority)
                && router.route(topic, kind, priority).targets().stream()
                        .map(Target::interest)
                        .anyMatch(
                                one ->
                                        one.kind() == receiver
                                                && one.reach().isLocal()
                                                && !one.isAdditional());
    }
}
