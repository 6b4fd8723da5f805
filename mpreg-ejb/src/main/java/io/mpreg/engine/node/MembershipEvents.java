package io.mpreg.engine.node;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.wire.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Publishes {@code mpreg.gossip.membership.joined.{node}} and {@code left.{node}} to this node's
 * subscribers.
 */
final class MembershipEvents {
    private final Systems systems;
    private final Cluster cluster;

    private MembershipEvents(Systems systems, Cluster cluster) {
        this.systems = systems;
        this.cluster = cluster;
    }

    static void register(Systems systems, Cluster cluster) {
        MembershipEvents events = new MembershipEvents(systems, cluster);
        cluster.onJoined(member -> events.publish("joined", member));
        cluster.onLost(
                member -> {
                    if (!cluster.members().contains(member)) {
                        events.publish("left", member);
                    }
                });
    }

    private void publish(String change, Member member) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("node", member.node());
        facts.put("incarnation", Long.toHexString(member.incarnation()));
        facts.put("members", cluster.members().stream().map(Member::node).toList());
        systems.router()
                .dispatch(
                        new UnifiedMessage(
                                systems.ulids().next(),
                                Taxonomy.GOSSIP_MEMBERSHIP.topic(change, member.node()),
                                MessageKind.CONTROL,
                                Guarantee.FIRE_AND_FORGET,
                                Priority.NORMAL,
                                Payload.json(Json.write(facts)),
                                Headers.NONE,
                                Provenance.local(MpregSystem.TRANSPORT, systems.info().cluster()),
                                systems.platform().clock().millis(),
                                UnifiedMessage.NO_DEADLINE));
    }
}
