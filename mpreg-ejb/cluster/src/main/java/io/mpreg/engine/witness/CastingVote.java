package io.mpreg.engine.witness;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Sighting;
import io.mpreg.engine.cluster.spi.VoteParticipant;
import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.engine.cluster.spi.VoteStatus.Condition;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.cluster.spi.Witness;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.time.DedicatedLoop;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.SerialLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The casting vote of one node. It runs a {@link VoteDriver} for the registry's seat, and begins a
 * new one when the seat changes or the turn is erased. A node without a table only listens to the
 * others, unless it has been overruled.
 *
 * <p><b>Threads.</b> Thread-safe. The protocol runs in a loop on the cluster's workers, and the
 * file is written on a thread of its own.
 */
public final class CastingVote implements Witness, AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(100);
    private static final long UNTOLD = -1;

    private static final VoteTable NO_TABLE =
            new VoteTable() {
                @Override
                public CompletableFuture<Row> raise(String id, long turn, long holder) {
                    return new CompletableFuture<>();
                }

                @Override
                public CompletableFuture<Void> delete(String id) {
                    return new CompletableFuture<>();
                }
            };

    private final Cluster cluster;
    private final boolean keyed;
    private final SerialLoop loop;
    private final DedicatedLoop writer;
    private final VoteContext context;
    private final VotePeers peers;
    private final HistoryUpkeep history;
    private final Optional<SignsOfLife> signs;
    private volatile long named = UNTOLD;
    private volatile boolean stopping;
    private volatile boolean running;
    private volatile @Nullable VoteDriver driver;

    /**
     * Creates the vote of a node that has not joined its cluster yet.
     *
     * @param name the name of the cluster
     * @param disk the disk of the registry
     */
    public CastingVote(
            Cluster cluster,
            String name,
            Platform platform,
            ReplicaDisk disk,
            Optional<VoteTable> table) {
        this.cluster = cluster;
        keyed = table.isPresent();
        loop = cluster.workers().loop();
        writer = new DedicatedLoop(platform, keyed && cluster.allowsThreads());
        LongSupplier clock = () -> platform.clock().nanos() / 1_000_000;
        TurnFile file = new TurnFile(disk, cluster.self().incarnation());
        context =
                new VoteContext(
                        cluster,
                        name,
                        clock,
                        table.orElse(NO_TABLE),
                        file,
                        writer,
                        new ConcurrentSkipListMap<>());
        peers = new VotePeers(cluster, clock);
        history = new HistoryUpkeep(context, peers, loop);
        signs = table.or(cluster::memberTable).map(rows -> new SignsOfLife(context, rows, loop));
    }

    /** Reads the turn, after the registry has locked its folder and before the systems open. */
    public void load() {
        context.file().load();
    }

    @Override
    public void start() {
        if (keyed || context.file().wanted().overruled()) {
            running = true;
            SerialLoop.Step tick = loop.step(this::step);
            tick.wakeHere();
            cluster.workers().repeat(TICK, tick::wakeHere);
        }
        signs.ifPresent(this::watch);
    }

    private void watch(SignsOfLife rows) {
        SerialLoop.Step tick =
                loop.step(() -> rows.step(!peers.own().state().phase().isContained()));
        cluster.workers().repeat(Duration.ofMillis(SignsOfLife.PAUSE_MS), tick::wakeHere);
    }

    @Override
    public Sighting sighting(String node) {
        return signs.map(rows -> rows.of(node)).orElseGet(() -> Sighting.unknown(node));
    }

    private void step() {
        history.step();
        StoredTurn stored = context.file().wanted();
        long seat = chooseSeat(stored);
        VoteDriver present = driver;
        if (present != null && (present.seat != seat || present.store != stored.store())) {
            present.close();
            present = null;
        }
        if (present == null && seat != 0) {
            present = new VoteDriver(context, peers, seat, () -> stopping, this::handle);
        }
        driver = present;
        peers.announce(
                present == null
                        ? VotePeers.Notice.idle(
                                keyed ? Condition.NO_SEAT : Condition.NO_KEY, stored.history())
                        : present.step());
    }

    private long chooseSeat(StoredTurn stored) {
        if (stored.overruled() || context.file().forced().overruled()) {
            return stored.seat();
        }
        long token = named;
        if (!keyed || token > 0) {
            return keyed ? token : 0;
        }
        // After a crash of both, a node that has lost its registry must arm its partner. Only then
        // can there be a leader that tells it the seat.
        if (token == 0 && stored.turn() == 0 && cluster.standing().voters().isEmpty()) {
            return peers.seatOfOthers();
        }
        boolean needed = token == UNTOLD || context.seated(stored.seat()).findAny().isPresent();
        return needed ? stored.seat() : 0;
    }

    private void handle(Runnable event) {
        loop.execute(
                () -> {
                    event.run();
                    step();
                });
    }

    @Override
    public boolean hasKey(Member member) {
        return member.equals(cluster.self())
                ? keyed
                : peers.of(member).condition() != Condition.NO_KEY;
    }

    @Override
    public boolean allowsSeat() {
        return cluster.members().stream().allMatch(this::hasKey);
    }

    @Override
    public void seat(long token) {
        named = token;
    }

    @Override
    public boolean isSeatLost() {
        VoteDriver present = driver;
        return present != null && present.seat == named && present.isLost();
    }

    @Override
    public CompletableFuture<?> prepareRecovery() {
        VoteDriver present = driver;
        return keyed && present != null
                ? history.revoke(present.seat)
                : CompletableFuture.completedFuture(true);
    }

    @Override
    public void revokeSeat() {
        VoteDriver present = driver;
        if (present != null) {
            handle(present::revoke);
        }
    }

    @Override
    public boolean isRevoked(long seat) {
        return context.file().wanted().history().revoked().contains(seat);
    }

    @Override
    public boolean casts() {
        VoteDriver present = driver;
        return present != null && running && present.casts();
    }

    @Override
    public boolean casts(long seat) {
        VoteDriver present = driver;
        return present != null && running && present.seat == seat && present.casts();
    }

    @Override
    public boolean isAheadOf(String node) {
        return peers.isAheadOf(node);
    }

    @Override
    public Runnable join(String name, VoteParticipant participant) {
        context.participants().put(name, participant);
        return () -> context.participants().remove(name, participant);
    }

    @Override
    public void stopping(boolean stops) {
        stopping = stops;
    }

    @Override
    public void erase() {
        context.file().erase();
    }

    @Override
    public VoteStatus status() {
        return peers.status();
    }

    @Override
    public byte[] greeting() {
        return running ? VoteGreeting.CODEC.write(peers.own()) : new byte[0];
    }

    @Override
    public void greeted(String node, byte[] greeting) {
        VoteGreeting peer =
                greeting.length == 0 ? VoteGreeting.NONE : VoteGreeting.CODEC.read(greeting);
        peers.greeted(node, peer);
        VoteDriver present = driver;
        if (present != null) {
            handle(() -> present.meet(peer));
        }
    }

    @Override
    public Optional<String> refusal(String node) {
        return peers.refusal(node);
    }

    @Override
    public Optional<String> overruling() {
        return running && context.file().wanted().overruled()
                ? refusal(cluster.self().node())
                : Optional.empty();
    }

    @Override
    public void close() {
        running = false;
        loop.close();
        writer.stop();
    }
}
