package io.mpreg.network.fabric.jgroups;

import io.mpreg.network.fabric.mesh.Mesh;
import io.mpreg.network.fabric.mesh.MeshContext;
import org.jgroups.JChannel;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;

/**
 * The protocol stack and its timing. Only views are broadcast, and the engine's messages fit a
 * frame, so it needs no fragmentation.
 */
record GroupStack(
        JChannel channel,
        MeshTransport transport,
        LinkFailureDetection failures,
        WindowedUnicast unicast) {
    static GroupStack create(MeshContext context, Mesh mesh, MessageSwitch messages) {
        MemberAddress self = new MemberAddress(context.self().member());
        MeshTransport transport = new MeshTransport(mesh, self, context.platform().threads());
        MeshDiscovery discovery = new MeshDiscovery(mesh);
        MERGE3 merging = discovery.merging().setMinInterval(500).setMaxInterval(1_000);
        LinkFailureDetection failures = new LinkFailureDetection(mesh, context.failureTimeout());
        NAKACK2 broadcast =
                new NAKACK2()
                        .useMcastXmit(false)
                        .logDiscardMessages(false)
                        .logNotFoundMessages(false)
                        .setXmitTableNumRows(4)
                        .setXmitTableMsgsPerRow(64);
        WindowedUnicast unicast = new WindowedUnicast();
        STABLE stable = new STABLE().setDesiredAverageGossip(60_000);
        GMS membership =
                new GMS()
                        .printLocalAddress(false)
                        .logViewWarnings(false)
                        .logCollectMessages(false)
                        .useDeltaViews(false)
                        // The mesh has said goodbye before the channel closes.
                        .setLeaveTimeout(1)
                        .setJoinTimeout(1_000)
                        .setMaxJoinAttempts(4)
                        .setViewAckCollectionTimeout(1_000)
                        .setMergeTimeout(2_000);
        try {
            JChannel channel =
                    new JChannel(
                            transport,
                            discovery,
                            merging,
                            failures,
                            broadcast,
                            unicast,
                            stable,
                            messages,
                            membership);
            channel.name(context.self().member().node()).addAddressGenerator(() -> self);
            return new GroupStack(channel, transport, failures, unicast);
        } catch (Exception e) {
            throw new IllegalStateException("JGroups cannot be set up: " + e, e);
        }
    }
}
