package io.mpreg.network.fabric.jgroups;

import io.mpreg.network.fabric.mesh.Mesh;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.ViewId;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.Discovery;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.PingData;
import org.jgroups.protocols.PingHeader;
import org.jgroups.util.Responses;
import org.jspecify.annotations.Nullable;

/**
 * The discovery of members among the linked peers.
 *
 * <p>The merge protocol tells its view to everybody that a discovery returns, every second. To keep
 * an idle cluster cheap, these rounds return only the peers that may disagree, and one member in
 * turn.
 */
final class MeshDiscovery extends Discovery {
    private static final short ID = 2_202;

    private final Mesh mesh;
    private final Set<Address> disagreeing = ConcurrentHashMap.newKeySet();
    private final AtomicInteger turn = new AtomicInteger();

    MeshDiscovery(Mesh mesh) {
        this.mesh = mesh;
        id = ID;
    }

    /** Creates the merge protocol, which reports the senders of other views to this discovery. */
    MERGE3 merging() {
        MERGE3 merging =
                new MERGE3() {
                    @Override
                    protected void addInfo(
                            Address sender, ViewId theirs, String name, PhysicalAddress physical) {
                        View own = view;
                        if (own != null && !own.getViewId().equals(theirs)) {
                            disagreeing.add(sender);
                        }
                        super.addInfo(sender, theirs, null, null);
                    }
                };
        return merging.setId(ClassConfigurator.getProtocolId(MERGE3.class));
    }

    @Override
    public boolean isDynamic() {
        return true;
    }

    @Override
    protected void findMembers(
            @Nullable List<Address> wanted, boolean initial, Responses responses) {
        List<MemberAddress> peers = mesh.linked().stream().map(MemberAddress::new).toList();
        View current = view;
        if (initial) {
            for (Address peer : peers) {
                PingData own = new PingData(local_addr, false, null, (MemberAddress) local_addr);
                PingHeader header =
                        new PingHeader(PingHeader.GET_MBRS_REQ)
                                .clusterName(cluster_name)
                                .initialDiscovery(true);
                down_prot.down(new BytesMessage(peer).setArray(marshal(own)).putHeader(id, header));
            }
        } else if (current != null) {
            Set<Address> agreeing = new HashSet<>(current.getMembers());
            agreeing.remove(
                    current.getMembers()
                            .get(Math.floorMod(turn.getAndIncrement(), current.size())));
            agreeing.removeAll(disagreeing);
            disagreeing.clear();
            for (MemberAddress peer : peers) {
                if (!agreeing.contains(peer)) {
                    addResponse(new PingData(peer, true, null, peer), false);
                }
            }
        }
        if (!initial || peers.isEmpty()) {
            responses.done();
        }
    }
}
