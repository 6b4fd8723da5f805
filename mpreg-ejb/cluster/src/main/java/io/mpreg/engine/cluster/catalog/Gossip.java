package io.mpreg.engine.cluster.catalog;

import io.mpreg.engine.cluster.link.MemberLinks;
import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The detection of stale copies. Each round sends a digest of fixed size to a few members, who
 * answer with their versions for the buckets that differ. A member that hears of a newer version
 * asks its owner.
 *
 * <p><b>Threads.</b> {@link #round} is called serially; the other methods are thread-safe.
 */
final class Gossip {
    private static final int BUCKETS = 16;
    private static final int HASH_MASK = (1 << 28) - 1;

    /** The members in one anti-entropy exchange. A larger cluster is covered in turns. */
    private static final int WINDOW = 50;

    private final Member self;
    private final MemberLinks links;
    private final OwnEntries own;
    private final CatalogReplicas replicas;
    private final int fanOut;
    private final long roundsPerAntiEntropy;
    private final Random random;
    private final AtomicBoolean deltaLost = new AtomicBoolean();

    /** All members by the number that names them in frames. */
    private volatile Map<Long, Member> members = Map.of();

    private long rounds;
    private int cursor;

    Gossip(
            Member self,
            ClusterSettings settings,
            MemberLinks links,
            OwnEntries own,
            CatalogReplicas replicas) {
        this.self = self;
        this.links = links;
        this.own = own;
        this.replicas = replicas;
        fanOut = settings.gossipFanOut();
        roundsPerAntiEntropy =
                Math.max(1, settings.antiEntropyInterval().dividedBy(settings.gossipInterval()));
        random = new Random(self.incarnation());
        CatalogFrame.DIGEST.handle(links, this::compareDigest);
        CatalogFrame.VERSIONS.handle(links, this::compareVersions);
    }

    void view(List<Member> others) {
        Map<Long, Member> all = new LinkedHashMap<>();
        all.put(number(self), self);
        others.forEach(member -> all.put(number(member), member));
        members = all;
    }

    /**
     * Notes that one member missed a delta. Others probably did too, so the next round tells all.
     */
    void deltaLost() {
        deltaLost.set(true);
    }

    void round(List<Member> others) {
        if (others.isEmpty()) {
            return;
        }
        if (deltaLost.getAndSet(false)) {
            others.forEach(member -> own.sendVersion(CatalogFrame.VERSION, member));
        }
        byte[] digest = BinaryWriter.record(out -> Arrays.stream(digest()).forEach(out::number));
        random.ints(0, others.size())
                .distinct()
                .limit(Math.min(fanOut, others.size()))
                .forEach(i -> CatalogFrame.DIGEST.send(links, others.get(i), digest));
        if (++rounds % roundsPerAntiEntropy == 0) {
            List<Member> window = new ArrayList<>(List.of(self));
            while (window.size() < Math.min(WINDOW, others.size() + 1)) {
                cursor = (cursor + 1) % others.size();
                window.add(others.get(cursor));
            }
            sendVersions(others.get(random.nextInt(others.size())), window);
        }
    }

    private int[] digest() {
        int[] hashes = new int[BUCKETS];
        members.forEach(
                (number, member) ->
                        hashes[bucket(number)] ^= (int) mix(number + version(member)) & HASH_MASK);
        return hashes;
    }

    private void compareDigest(Member from, BinaryReader in) {
        int[] difference = digest();
        for (int i = 0; i < BUCKETS; i++) {
            difference[i] ^= (int) in.number();
        }
        List<Member> suspects = new ArrayList<>();
        members.forEach(
                (number, member) -> {
                    if (difference[bucket(number)] != 0) {
                        suspects.add(member);
                    }
                });
        sendVersions(from, suspects);
    }

    /* The newer delta may still be in flight, so the owner is asked for its version, not yet for a snapshot. */
    private void compareVersions(Member from, BinaryReader in) {
        List<Member> newerHere = new ArrayList<>();
        for (long count = in.number(); count > 0; count--) {
            Member owner = members.get(in.number());
            long theirs = in.number();
            if (owner == null) {
                continue;
            }
            long ours = version(owner);
            if (theirs > ours) {
                own.sendVersion(CatalogFrame.PROBE, owner);
            } else if (theirs < ours) {
                newerHere.add(owner);
            }
        }
        sendVersions(from, newerHere);
    }

    private void sendVersions(Member to, List<Member> owners) {
        if (owners.isEmpty()) {
            return;
        }
        CatalogFrame.VERSIONS.send(
                links,
                to,
                BinaryWriter.record(
                        out -> {
                            out.number(owners.size());
                            owners.forEach(
                                    owner -> out.number(number(owner)).number(version(owner)));
                        }));
    }

    private long version(Member owner) {
        return owner.equals(self) ? own.version() : replicas.version(owner);
    }

    private static int bucket(long number) {
        return (int) (number % BUCKETS);
    }

    private static long number(Member member) {
        return mix(mix(member.incarnation()) + member.node().hashCode()) >>> 1;
    }

    /* The finalizer of SplitMix64. It is part of the protocol. */
    private static long mix(long value) {
        long bits = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}
