package io.mpreg.engine.consensus;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.consensus.raft.ConsensusProtocol;
import io.mpreg.engine.consensus.raft.RaftReplica;
import io.mpreg.engine.consensus.raft.ReplicaHost;
import io.mpreg.engine.consensus.raft.StoreAge;
import io.mpreg.engine.consensus.spi.AgeVerdict;
import io.mpreg.engine.consensus.spi.ElasticMachine;
import io.mpreg.engine.consensus.spi.Finding;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.StoreCondition;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.time.Platform;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The groups of an {@link ElasticMachine}, as one node sees them. A cluster has one; more exist
 * only until nodes that were apart have met.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class VotingGroups implements AutoCloseable {
    private final Cluster cluster;
    private final GroupDirectory directory;
    private final HostedReplicas replicas;
    private final StoreHealing healing;
    private final StoreAge age;
    private final Supplier<ElasticMachine> machines;
    private final SplittableRandom random;

    /**
     * Creates the groups of a node that has not joined its cluster yet.
     *
     * @param disk closed with the groups
     */
    public VotingGroups(
            Cluster cluster,
            Platform platform,
            MemoryAccount memory,
            ReplicaDisk disk,
            Supplier<ElasticMachine> machines) {
        ConsensusProtocol frames = ConsensusProtocol.VOTERS;
        this.cluster = cluster;
        this.random = new SplittableRandom(~cluster.self().incarnation());
        this.directory = new GroupDirectory(cluster, frames.catalogKind());
        this.machines = machines;
        this.age = new StoreAge(cluster, disk, "registry", frames);
        ReplicaHost host =
                new ReplicaHost(
                        cluster,
                        frames,
                        platform,
                        memory,
                        Duration.ZERO,
                        this::token,
                        List::of,
                        List::of,
                        any -> false,
                        age,
                        directory::announce,
                        new LongAdder());
        this.replicas =
                new HostedReplicas(
                        host, disk, directory, (identity, attachments) -> machines.get());
        this.healing = new StoreHealing(host, disk, replicas, directory);
    }

    /** Restores this node's replicas. It accepts a new one if its group passes a test. */
    public void start(Predicate<String> accepted) {
        cluster.questions()
                .answerLater(
                        ConsensusProtocol.VOTERS.join(),
                        (from, identity) -> {
                            if (!accepted.test(identity.group())) {
                                throw MpregRequestException.notFound("group", identity.group());
                            }
                            return replicas.join(identity).thenApply(joined -> Nothing.VALUE);
                        });
        replicas.start();
        healing.start(accepted);
        cluster.greetWith(age);
    }

    /** Judges the store of another node. */
    public Finding inspect(String node) {
        return age.inspect(List.of(node));
    }

    public AgeVerdict age() {
        return age;
    }

    public StoreCondition condition() {
        return healing.condition();
    }

    /** Returns the end of this node's log of a group; 0 without one. */
    public long lastIndex(String group) {
        return replicas.of(group).map(replica -> replica.condition().lastIndex()).orElse(0L);
    }

    /**
     * Returns the state at the end of this node's log of a group; empty if it has none that it can
     * read.
     */
    public CompletableFuture<Optional<MachineImage>> replay(String group) {
        return replicas.of(group)
                .map(replica -> replica.replay(machines.get()))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    /** Stops this node's replica of a group for good, and keeps its log. */
    public void diverge(String group) {
        replicas.of(group).ifPresent(RaftReplica::diverge);
    }

    /** Returns whether a leader of a group has contradicted this node's log. */
    public boolean hasDiverged(String group) {
        return replicas.of(group).filter(RaftReplica::hasDiverged).isPresent();
    }

    public GroupDirectory directory() {
        return directory;
    }

    /**
     * Founds a group with this node as its only voter. Its machine begins with an image at a log
     * index.
     */
    public CompletableFuture<?> found(String group, long index, MachineImage image) {
        return replicas.found(group, index, image);
    }

    /** Returns the groups that have a replica on this node. */
    public List<String> hosted() {
        return replicas.groups();
    }

    /** Deletes this node's replica of a group. */
    public CompletableFuture<?> discard(String group) {
        return replicas.discard(group);
    }

    private synchronized long token() {
        return random.nextLong(1, Long.MAX_VALUE);
    }

    @Override
    public void close() {
        healing.close();
        replicas.close();
    }
}
