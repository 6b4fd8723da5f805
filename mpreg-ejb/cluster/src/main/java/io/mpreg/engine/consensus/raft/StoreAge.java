package io.mpreg.engine.consensus.raft;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.Greetings;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.consensus.spi.AgeVerdict;
import io.mpreg.engine.consensus.spi.Finding;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Notices that a node has started from an old copy of a store, as after a restore of its machine.
 *
 * <p>The store has a stamp, whose count rises in each second with writes, on the disk first. The
 * members remember each other's stamps, and show a returning node its last one. If that is higher
 * than the one it has started with, the store is outdated. Its count then stands still until its
 * replicas have caught up, so that a restart does not hide this.
 *
 * <p>A returning node judges the others in the same way. They may have counted past its memory by
 * then, so each shows the stamps that its last runs have started with.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class StoreAge implements AgeVerdict, Greetings {
    private static final Logger LOG = System.getLogger(StoreAge.class.getName());
    private static final int REMEMBERED = 64;
    private static final int STARTS = 8;

    /** A part of the checksum, so that a stamp of another format counts as torn. */
    private static final int FORMAT = 2;

    /** The key of a member's own stamp. The others are ids of nodes. */
    private static final String OWN = "";

    private static final BodyCodec<Entry> ENTRY = BodyCodec.of(Entry.class);

    /**
     * The state of a store.
     *
     * @param store the incarnation of the node that has stamped it first
     * @param run the incarnation that has reached the count
     * @param companion see {@link ReplicaDisk#companionSequence}
     */
    private record Stamp(long store, long run, long count, long companion) {
        static final Stamp NONE = new Stamp(0, 0, 0, 0);

        void write(BinaryWriter out) {
            out.fixed(store).fixed(run).number(count).number(companion);
        }

        static Stamp read(BinaryReader in) {
            return new Stamp(in.fixed(), in.fixed(), in.number(), in.number());
        }
    }

    /**
     * A stamp in the catalog, for an incarnation of its node.
     *
     * @param starts the stamps at the node's last starts, in order; only in its own entry, since
     *     0.5.0
     */
    private record Entry(long incarnation, Stamp stamp, List<Stamp> starts) {

        /** Returns whether the store has never had a stamp that an earlier run has announced. */
        boolean lacks(Stamp known) {
            if (known.count == 0 || known.store != stamp.store || known.run == incarnation) {
                return false;
            }
            List<Stamp> ends = Stream.concat(starts.stream(), Stream.of(stamp)).toList();
            return ends.get(0).count < known.count
                    && ends.stream()
                            .filter(end -> end.count >= known.count)
                            .limit(1)
                            .noneMatch(end -> end.run == known.run);
        }
    }

    private final Cluster cluster;
    private final ReplicaDisk disk;
    private final String name;
    private final String groups;
    private final String kind;

    /** Keeps the stamps in order on the disk and in the catalog. */
    private final Object stamping = new Object();

    // Guarded by this.
    private final Map<String, Stamp> others = RecentMap.lastAdded(REMEMBERED);
    private final Set<Member> greeted = new HashSet<>();
    private final Set<String> restored = new HashSet<>();
    private Stamp own = Stamp.NONE;
    private boolean unstored;
    private long writes;

    /**
     * The count up to which the store is known to be complete, and the highest of an earlier run.
     */
    private volatile long complete;

    private volatile List<Stamp> starts = List.of();
    private volatile long reported;
    private volatile long knownSequence;
    private volatile boolean wasOutdated;

    /** The members whose memory of this store has been compared with it. */
    private final Set<Member> witnesses = ConcurrentHashMap.newKeySet();

    private final List<Runnable> onVerdict = new CopyOnWriteArrayList<>();
    private volatile BooleanSupplier noted = () -> true;

    /** Watches the store with a name, whose replicas speak a protocol. */
    public StoreAge(Cluster cluster, ReplicaDisk disk, String name, ConsensusProtocol frames) {
        this.cluster = cluster;
        this.disk = disk;
        this.name = name;
        this.groups = frames.catalogKind();
        this.kind = groups + "-stamp";
    }

    /** Reads the stamp, before the cluster starts. */
    public void start() {
        announce(OWN, cluster.self(), load());
        cluster.catalog().watch(kind, this::changed);
    }

    @Override
    public void onVerdict(Runnable listener) {
        onVerdict.add(listener);
    }

    @Override
    public void stayOutdatedUntil(BooleanSupplier condition) {
        noted = condition;
    }

    @Override
    public boolean isJudged() {
        return complete == 0
                || (cluster.members().stream()
                                .allMatch(
                                        member ->
                                                member.equals(cluster.self())
                                                        || witnesses.contains(member)
                                                        || cluster.catalog()
                                                                .entries(member, kind)
                                                                .isEmpty())
                        && (!wasOutdated || noted.getAsBoolean()));
    }

    @Override
    public long knownSequence() {
        return knownSequence;
    }

    public boolean isOutdated() {
        return reported > complete;
    }

    @Override
    public boolean wasOutdated() {
        return wasOutdated;
    }

    /** Judges the stores of some nodes by the stamps that they have come with. */
    public synchronized Finding inspect(List<String> nodes) {
        if (nodes.stream().anyMatch(restored::contains)) {
            return Finding.RESTORED;
        }
        return nodes.stream()
                        .flatMap(node -> cluster.member(node).stream())
                        .allMatch(
                                member -> member.equals(cluster.self()) || greeted.contains(member))
                ? Finding.INTACT
                : Finding.PENDING;
    }

    /** Returns whether a node has told what it remembers of this store. */
    boolean isJudgedBy(String node) {
        Member member = cluster.member(node).orElse(null);
        if (complete == 0 || member == null) {
            return complete == 0;
        }
        if (cluster.catalog().entries(member, groups).isEmpty()) {
            return false;
        }
        byte[] mine = cluster.catalog().entries(member, kind).get(cluster.self().node());
        return mine != null && ENTRY.read(mine).incarnation == cluster.self().incarnation();
    }

    @Override
    public synchronized byte[] greet(Member caller) {
        return ENTRY.write(
                new Entry(
                        caller.incarnation(),
                        others.getOrDefault(caller.node(), Stamp.NONE),
                        List.of()));
    }

    @Override
    public void greeted(Member by, byte[] greeting) {
        judge(by, ENTRY.read(greeting).stamp);
        onVerdict.forEach(Runnable::run);
    }

    private void changed(Member member, String key, byte @Nullable [] value) {
        if (key.equals(OWN)) {
            if (value == null) {
                witnesses.remove(member);
                synchronized (this) {
                    greeted.remove(member);
                }
            } else {
                remember(member, ENTRY.read(value))
                        .ifPresent(
                                last ->
                                        cluster.workers()
                                                .execute(
                                                        () -> {
                                                            announce(member.node(), member, last);
                                                            var unused =
                                                                    cluster.catalog().propagated();
                                                        }));
            }
        } else if (value != null && key.equals(cluster.self().node())) {
            Entry memory = ENTRY.read(value);
            judge(member, memory.stamp);
            if (memory.incarnation == cluster.self().incarnation()) {
                witnesses.add(member);
            }
            onVerdict.forEach(Runnable::run);
        }
    }

    /** Notes a member's stamp, and returns its last one if it has just come. */
    private synchronized Optional<Stamp> remember(Member member, Entry entry) {
        Stamp stamp = entry.stamp;
        Stamp last = others.getOrDefault(member.node(), Stamp.NONE);
        if (!greeted.contains(member) && entry.lacks(last)) {
            restored.add(member.node());
        }
        if (stamp.count > (stamp.store == last.store ? last.count : 0)) {
            others.put(member.node(), stamp);
            unstored = true;
        }
        return Optional.of(last).filter(any -> greeted.add(member));
    }

    private synchronized void judge(Member witness, Stamp last) {
        if (last.store != own.store
                || last.run == cluster.self().incarnation()
                || last.count <= complete) {
            return;
        }
        knownSequence = Math.max(knownSequence, last.companion);
        reported = Math.max(reported, last.count);
        if (!wasOutdated) {
            wasOutdated = true;
            LOG.log(
                    Logger.Level.WARNING,
                    "the folder ''{0}'' of this node is older than node ''{1}'' knows it to be, as after a restore. Until its replicas have caught up, they elect a leader only when all their nodes run",
                    name,
                    witness.node());
        }
    }

    /**
     * Advances and stores the stamp. It is called every second.
     *
     * @param caughtUp true if no replica here lacks what it has once confirmed
     */
    public void tick(boolean caughtUp) {
        for (String node : cluster.catalog().entries(cluster.self(), kind).keySet()) {
            if (!node.equals(OWN) && !remembers(node)) {
                cluster.catalog().remove(kind, node);
            }
        }
        synchronized (stamping) {
            store(caughtUp);
        }
    }

    /**
     * Stamps a new store before its first replica runs. A copy without a stamp would later pass for
     * a new store, and its replicas would vote with their old logs.
     */
    public void stampIfNew() {
        synchronized (stamping) {
            if (isNew()) {
                store(true);
            }
        }
    }

    private synchronized boolean isNew() {
        return own.count == 0;
    }

    private void store(boolean caughtUp) {
        long now = disk.writes();
        long companion = disk.companionSequence();
        Stamp next;
        byte[] bytes;
        synchronized (this) {
            boolean advances = caughtUp && (isOutdated() ? noted.getAsBoolean() : now != writes);
            if (!advances && (!unstored || own.count == 0)) {
                return;
            }
            if (advances) {
                long run = cluster.self().incarnation();
                own =
                        new Stamp(
                                own.count == 0 ? run : own.store,
                                run,
                                Math.max(own.count, reported) + 1,
                                companion);
                complete = Math.max(complete, reported);
                writes = now;
            }
            unstored = false;
            next = own;
            bytes = encode();
        }
        disk.stamp(bytes);
        announce(OWN, cluster.self(), next);
    }

    private synchronized boolean remembers(String node) {
        return greeted.stream().anyMatch(member -> member.node().equals(node))
                || others.containsKey(node);
    }

    private void announce(String key, Member subject, Stamp stamp) {
        cluster.catalog()
                .put(
                        kind,
                        key,
                        ENTRY.write(
                                new Entry(
                                        subject.incarnation(),
                                        stamp,
                                        key.equals(OWN) ? starts : List.of())));
    }

    /* The length, the CRC32C, the stamps by node, and the starts. */
    private byte[] encode() {
        Map<String, Stamp> all = new TreeMap<>(others);
        all.put(OWN, own);
        byte[] body =
                BinaryWriter.record(
                        out -> {
                            out.list(
                                    List.copyOf(all.entrySet()),
                                    (one, to) -> one.getValue().write(to.text(one.getKey())));
                            out.list(starts, Stamp::write);
                        });
        return ByteBuffer.allocate(2 * Integer.BYTES + body.length)
                .putInt(body.length)
                .putInt(checksum(body, 0, body.length))
                .put(body)
                .array();
    }

    /* A torn or missing stamp makes a new store, of which nobody remembers anything. */
    private synchronized Stamp load() {
        byte[] bytes = disk.stamp();
        ByteBuffer head = ByteBuffer.wrap(bytes);
        int start = 2 * Integer.BYTES;
        int length = bytes.length < start ? 0 : head.getInt();
        if (length > 0
                && length <= bytes.length - start
                && head.getInt() == checksum(bytes, start, length)) {
            BinaryReader body = BinaryReader.record(bytes, start, length);
            for (var one : body.list(in -> Map.entry(in.text(), Stamp.read(in)))) {
                if (one.getKey().equals(OWN)) {
                    own = one.getValue();
                } else {
                    others.put(one.getKey(), one.getValue());
                }
            }
            List<Stamp> earlier = body.hasMoreFields() ? body.list(Stamp::read) : List.of();
            List<Stamp> all = Stream.concat(earlier.stream(), Stream.of(own)).distinct().toList();
            starts = all.subList(Math.max(0, all.size() - STARTS), all.size());
        }
        complete = own.count;
        return own;
    }

    private static int checksum(byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(FORMAT);
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }
}
