package io.mpreg.engine.node;

import io.mpreg.api.Headers;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.event.EventSource;
import io.mpreg.engine.topic.Taxonomy;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Publishes {@code mpreg.gossip.membership.joined.{node}} and {@code left.{node}} to this node's
 * subscribers.
 */
final class MembershipEvents {
    private MembershipEvents() {}

    static void register(EventSource events, Cluster cluster) {
        cluster.onJoined(member -> publish(events, cluster, "joined", member));
        cluster.onLost(
                member -> {
                    if (!cluster.members().contains(member)) {
                        publish(events, cluster, "left", member);
                    }
                });
    }

    private static void publish(EventSource events, Cluster cluster, String change, Member member) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("node", member.node());
        facts.put("incarnation", Long.toHexString(member.incarnation()));
        facts.put("members", cluster.members().stream().map(Member::node).toList());
        events.publish(
                Taxonomy.GOSSIP_MEMBERSHIP.topic(change, member.node()), facts, Headers.NONE);
    }
}
