package io.mpreg.network.fabric.jgroups;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.network.fabric.mesh.Mesh;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.Address;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_ALL3;

/**
 * JGroups' heartbeats, with a shortcut: a member whose link has ended and does not come back is
 * suspected before the timeout.
 */
final class LinkFailureDetection extends FD_ALL3 {
    private static final int BEATS = 3;

    /** The ticks of the mesh that a member gets to dial again. */
    private static final int GRACE_TICKS = 4;

    private final Mesh mesh;

    /** The ticks without a link, for each member that has had one. */
    private final Map<Member, Integer> unlinked = new ConcurrentHashMap<>();

    LinkFailureDetection(Mesh mesh, Duration failureTimeout) {
        this.mesh = mesh;
        id = ClassConfigurator.getProtocolId(FD_ALL3.class);
        interval = failureTimeout.toMillis() / BEATS;
        timeout = BEATS * interval;
    }

    /** Counts a tick. Suspicions are repeated, because JGroups discards them during a merge. */
    void tick(Set<Member> view) {
        unlinked.keySet().retainAll(view);
        for (Member member : view) {
            if (mesh.isLinked(member)) {
                unlinked.put(member, 0);
            } else {
                unlinked.computeIfPresent(member, (key, ticks) -> ticks + 1);
            }
        }
        suspectUnlinked();
    }

    /** Suspects a member that has said goodbye, at once. */
    void left(Member member) {
        unlinked.put(member, GRACE_TICKS);
        suspectUnlinked();
    }

    private void suspectUnlinked() {
        List<Address> suspects = new ArrayList<>();
        unlinked.forEach(
                (member, ticks) -> {
                    if (ticks >= GRACE_TICKS) {
                        suspects.add(new MemberAddress(member));
                    }
                });
        suspect(suspects);
    }
}
