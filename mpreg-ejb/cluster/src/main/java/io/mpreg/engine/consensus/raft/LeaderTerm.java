package io.mpreg.engine.consensus.raft;

import io.microraft.RaftEndpoint;
import io.microraft.RaftNodeStatus;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.consensus.log.EntryHandle;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.ElasticMachine;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.Leadership;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.engine.consensus.spi.ReplicatedMachine;
import io.mpreg.engine.journal.spi.StorageDamage;
import java.lang.System.Logger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One term of a replica as leader: it feeds the machine's entries to MicroRaft, keeps the members,
 * and hands over.
 *
 * <p><b>Threads.</b> Used by the replica's thread, apart from the methods of {@link Leadership}.
 */
final class LeaderTerm implements Leadership {
    private static final Logger LOG = System.getLogger(LeaderTerm.class.getName());

    /** The time for which a hand-over lets work in progress finish. */
    private static final long PATIENCE_MS = 1_000;

    private static final long HAND_OVER_MS = 3_000;
    private static final long POLL_MS = 5;

    /**
     * The time for which each leads while all are damaged, so that every message meets a leader
     * that can read it.
     */
    private static final long DAMAGED_TURN_MS = 20_000;

    /** The time without a commit after which the waiting writes fail. */
    private static final long STALL_MS = 10_000;

    /** The number of quick steps after a change of the plan; later ones come with the ticks. */
    private static final int REVIEWS = 400;

    final Followers followers;
    final MembershipRules rules;
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final ReplicaHost host;
    private final LibraryNode node;
    private final ReplicaLog log;
    private final ReplicatedMachine machine;
    private final EntryPacer pacer;

    /** The index of the last proposed entry if it has no attachments; otherwise 0. */
    private long bareEntry;

    private final Runnable onReady;
    private final long clockOffset;
    private final long electedAt;
    private final @Nullable VoterRules voting;
    private int reviews;
    private long lastCommit;
    private long advancedAt;
    private boolean pausing;
    private boolean due;
    private boolean begun;
    private boolean ready;
    private boolean transferred;
    private volatile boolean leaving;
    private volatile boolean witnessed;

    /**
     * Whether the others could go on without this disk. If it fills up, its reserve takes the sends
     * until they do.
     */
    private volatile boolean dispensable;

    LeaderTerm(
            ReplicaHost host,
            LibraryNode node,
            ReplicaLog log,
            ReplicatedMachine machine,
            EntryPacer pacer,
            Runnable onReady) {
        this.host = host;
        this.witnessed = host.cluster().standing().quorum().isSeated();
        this.pacer = pacer;
        this.node = node;
        this.log = log;
        this.machine = machine;
        this.onReady = onReady;
        this.electedAt = node.millis();
        this.clockOffset = log.vote().clockOffset();
        this.followers = new Followers(host.cluster(), node, log);
        this.rules = new MembershipRules(host, log.identity(), node, followers);
        this.voting =
                machine instanceof ElasticMachine elastic
                        ? new VoterRules(
                                elastic, new MemberChanges(host, log.identity(), node, followers))
                        : null;
    }

    /**
     * Lets the machine lead, once the first entry of the term is applied. While its files are
     * incomplete, each tick tries again or hands over.
     */
    void begin() {
        due = true;
        if (!leaving && machine.files().isComplete()) {
            begun = true;
            machine.lead(this);
        }
    }

    void end() {
        leaving = true;
        try {
            if (begun) {
                machine.follow();
            }
        } finally {
            ended.complete(null);
        }
    }

    boolean isReady() {
        return ready;
    }

    /** Replicates the entries that are due. */
    void propose() {
        pacer.committed(node.commitIndex());
        boolean overlapped = false;
        while (begun && !ended.isDone() && pacer.hasRoom()) {
            boolean overlaps = isBehindBareEntry();
            overlapped |= overlaps;
            EntryContent entry = machine.nextEntry(uncommitted() > 0 && !overlaps && mustGather());
            if (entry == null) {
                break;
            }
            pacer.proposed(node.lastIndex() + 1, entry.size());
            bareEntry = entry.attachments().isEmpty() ? node.lastIndex() + 1 : 0;
            if (node.api().replicate(new EntryHandle(entry)).isCompletedExceptionally()) {
                // No later entry may pass this one.
                stepDown();
            } else if (dispensable && isFull()) {
                handOver(any -> true);
            }
        }
        if (!ended.isDone() && (overlapped || pacer.isDistant())) {
            followers.sendAhead();
        }
    }

    /**
     * Returns whether messages wait only for one entry without any, such as one of
     * acknowledgements. They follow it at once. Under load, all entries have messages, and gather
     * as usual.
     */
    private boolean isBehindBareEntry() {
        return uncommitted() == 1
                && bareEntry == node.lastIndex()
                && machine.isPipelined()
                && machine.hasAttachmentsWaiting();
    }

    /**
     * Returns whether writes still gather behind the uncommitted entries, and sets a timer for the
     * end of that.
     */
    private boolean mustGather() {
        long delay = machine.isPipelined() ? pacer.delay() : EntryPacer.UNTIL_COMMIT;
        if (delay > 0 && delay != EntryPacer.UNTIL_COMMIT && !pausing) {
            pausing = true;
            // Each task of the replica is followed by a proposal.
            node.schedule(() -> pausing = false, delay, TimeUnit.NANOSECONDS);
        }
        return delay > 0;
    }

    private long uncommitted() {
        return node.lastIndex() - node.commitIndex();
    }

    void tick(Placement placement) {
        witnessed = host.cluster().standing().quorum().isSeated();
        followers.tick();
        if (followers.hasLostMajority()) {
            stepDown();
            return;
        }
        if (isStalled()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "replica group {0} has no leader until a majority has caught up{1}",
                    log.identity().group(),
                    followers
                            .fullNode()
                            .map(
                                    full ->
                                            "; the disk of node '"
                                                    + full
                                                    + "' is full, so free space there")
                            .orElse(""));
            stepDown();
            return;
        }
        node.broadcast();
        if (due && !begun) {
            begin();
            if (!begun && followers.successors().findAny().isPresent()) {
                handOver(any -> true);
            }
        }
        keepMembers(placement);
        dispensable =
                followers.canSpareLeader() && followers.successors().anyMatch(followers::isSound);
        if (hasBetterSuccessor()) {
            handOver(any -> true);
        }
    }

    /* A follower that cannot catch up still answers, so the lease would keep the writes waiting for ever. */
    private boolean isStalled() {
        if (!begun || uncommitted() == 0 || node.commitIndex() != lastCommit) {
            lastCommit = node.commitIndex();
            advancedAt = node.millis();
        }
        return node.millis() - advancedAt > STALL_MS;
    }

    private boolean hasBetterSuccessor() {
        if (log.isDamaged()) {
            return followers
                    .successors()
                    .anyMatch(
                            next ->
                                    followers.isSound(next)
                                            || node.millis() - electedAt > DAMAGED_TURN_MS);
        }
        return dispensable && isFull();
    }

    private boolean isFull() {
        return log.isFull() || machine.files().isFull();
    }

    private void keepMembers(Placement placement) {
        if (ready
                && !leaving
                && node.api().getStatus() == RaftNodeStatus.ACTIVE
                && !rules.isPlacing()) {
            List<String> successors = voting == null ? rules.step(placement) : voting.step();
            if (successors(successors::contains).findAny().isPresent()) {
                handOver(successors::contains);
            }
        }
    }

    /** Ends the term in favour of one of some nodes, after the writes that are under way. */
    void handOver(Predicate<String> eligible) {
        if (!leaving) {
            leaving = true;
            continueHandOver(eligible, node.millis());
        }
    }

    private void continueHandOver(Predicate<String> eligible, long began) {
        if (ended.isDone()) {
            return;
        }
        long passed = node.millis() - began;
        boolean quiet =
                (!begun || machine.quiesce(passed < PATIENCE_MS && !isFull()))
                        && uncommitted() == 0;
        if (passed > HAND_OVER_MS || (quiet && successors(eligible).findAny().isEmpty())) {
            stepDown();
            return;
        }
        if (quiet && !transferred) {
            successors(eligible)
                    .filter(followers::hasWholeLog)
                    .findFirst()
                    .ifPresent(
                            next ->
                                    transferred =
                                            !node.api()
                                                    .transferLeadership(next)
                                                    .isCompletedExceptionally());
        }
        node.schedule(() -> continueHandOver(eligible, began), POLL_MS, TimeUnit.MILLISECONDS);
    }

    private Stream<RaftEndpoint> successors(Predicate<String> eligible) {
        return followers.successors().filter(voter -> eligible.test(RaftMember.nodeOf(voter)));
    }

    private void stepDown() {
        if (!ended.isDone()) {
            node.stepDown();
        }
    }

    @Override
    public void ready() {
        node.submit(
                () -> {
                    ready = true;
                    onReady.run();
                });
    }

    @Override
    public void resign(RuntimeException cause) {
        node.submit(
                () -> {
                    if (!ended.isDone()) {
                        throw cause;
                    }
                });
    }

    @Override
    public void wake() {
        node.submit(this::propose);
    }

    @Override
    public void review() {
        node.submit(
                () -> {
                    boolean idle = reviews == 0;
                    reviews = REVIEWS;
                    if (idle) {
                        reviewNow();
                    }
                });
    }

    private void reviewNow() {
        if (voting == null || leaving) {
            return;
        }
        keepMembers(Placement.NONE);
        reviews =
                voting.isSettled() && node.api().getStatus() == RaftNodeStatus.ACTIVE
                        ? 0
                        : reviews - 1;
        if (reviews > 0) {
            node.schedule(this::reviewNow, POLL_MS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public boolean hasLease() {
        return !leaving && followers.hasLease();
    }

    @Override
    public boolean hasWitness() {
        return witnessed;
    }

    @Override
    public List<String> nodes() {
        return Stream.concat(
                        Stream.of(node.api().getLocalEndpoint()),
                        node.api().getCommittedMembers().getVotingMembers().stream())
                .filter(RaftMember::isNode)
                .map(RaftMember::nodeOf)
                .distinct()
                .toList();
    }

    @Override
    public Optional<String> fullNode() {
        return !dispensable && isFull()
                ? Optional.of(log.identity().self().node())
                : followers.fullNode();
    }

    @Override
    public long clockOffset() {
        return clockOffset;
    }

    @Override
    public int maxBytes() {
        return log.maxBytes();
    }

    @Override
    public byte @Nullable [] summary(long ref) {
        return log.summary(ref);
    }

    @Override
    public @Nullable Attachment[] read(long[] refs) {
        try {
            return log.read(refs);
        } catch (MpregException e) {
            // One disk's damage must not be taken for the loss of the message.
            throw !StorageDamage.is(e)
                    ? e
                    : MpregException.of(
                            ErrorCode.STORAGE,
                            "a message is damaged on node '"
                                    + log.identity().self().node()
                                    + "', which leaves its queue to another replica; try again",
                            Map.of(),
                            e);
        }
    }

    @Override
    public Runnable retain() {
        return log.retain();
    }

    @Override
    public Map<String, Long> lag() {
        return followers.lag();
    }
}
