package io.mpreg.engine.witness;

import io.mpreg.engine.witness.VoteState.Phase;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/**
 * An exhaustive search of {@link VoteState} on two nodes, with Raft's elections and logs. It has no
 * clock, so every pause and cut is some order of steps. An exchange of Raft is one step whose
 * answer may be lost; claims and offers stay in flight. It has no leases, cache or changes of
 * members.
 */
final class VoteModel {
    /** The moments at which the database may go back, once. */
    enum Restore {
        NEVER,
        /** Each node has read the row, or has just restarted. */
        WHEN_SEEN,
        ANY_TIME
    }

    /** A rule that the search breaks from outside the product's table. */
    enum Without {
        NOTHING,
        MARKS,
        CURRENT_TERM_IN_MARKS,
        MARKS_AFTER_CASTING,
        STARTING_UNARMED,
        ONE_DATABASE,
        MEMORY_OF_THE_ROW,
        MEMORY_OF_A_LOST_CLAIM,
        LOWER_CLAIMS
    }

    private static final int FOLLOWER = 0;
    private static final int CANDIDATE = 1;
    private static final int LEADER = 2;
    private static final int NONE = -1;

    /** A log is a text with the term of each entry. */
    private static final class Node {
        VoteState vote = VoteState.start(0, false);
        String log = "";
        int term;
        int role;
        int ledTerms;
        long claim = NONE;
        long offer = NONE;
        int mark;
        long row;
        boolean named;

        Node copy() {
            Node copy = new Node();
            copy.vote = vote;
            copy.log = log;
            copy.term = term;
            copy.role = role;
            copy.ledTerms = ledTerms;
            copy.claim = claim;
            copy.offer = offer;
            copy.mark = mark;
            copy.row = row;
            copy.named = named;
            return copy;
        }

        boolean casts() {
            return vote.phase() == Phase.CASTING;
        }

        int end() {
            return position(lastTerm(log), log);
        }

        @SuppressWarnings("EnumOrdinal") // a key in memory
        long key() {
            long key = (log.isEmpty() ? 0 : Long.parseLong(log, 8)) << 14 | ledTerms << 6 | mark;
            for (long digit :
                    new long[] {
                        vote.phase().ordinal(),
                        vote.turn(),
                        vote.seen() + 1,
                        vote.taken(),
                        term,
                        role,
                        VoteState.turnOf(claim),
                        offer + 1,
                        row / 2,
                        row % 2 * 2 + (named ? 1 : 0)
                    }) {
                key = key << 3 | digit;
            }
            return key;
        }
    }

    private record Trace(Trace before, char node, String step) {
        @Override
        public String toString() {
            return (before == null ? "" : before + "; ") + node + " " + step;
        }
    }

    private record World(Node a, Node b, String committed, boolean restored, Trace trace) {}

    private record Key(long low, long high, String committed, boolean restored) {}

    private final int turns;
    private final int terms;
    private final int entries;
    private final Restore restore;
    private final Without without;
    private final Set<Key> known = new HashSet<>();
    private final Deque<World> open = new ArrayDeque<>();
    private String violation = "";
    private long highestCast;

    // The state that is being expanded, and the successor that is being built.
    private World from;
    private char actor;
    private Node self;
    private Node peer;
    private String committed;
    private boolean restored;

    /** Creates a search up to a turn (6 at most), a term (7) and a length of the log (6). */
    VoteModel(int turns, int terms, int entries, Restore restore, Without without) {
        this.turns = turns;
        this.terms = terms;
        this.entries = entries;
        this.restore = restore;
        this.without = without;
    }

    /** Returns the first violation with the steps that lead to it; empty if there is none. */
    String search() {
        open.add(new World(new Node(), new Node(), "", false, null));
        while (violation.isEmpty() && !open.isEmpty()) {
            from = open.remove();
            for (actor = 'a'; actor <= 'b'; actor++) {
                reset();
                check();
                raftSteps();
                voteSteps();
                faults();
            }
        }
        return violation;
    }

    int states() {
        return known.size();
    }

    long highestCast() {
        return highestCast;
    }

    private void check() {
        VoteGreeting own = greeting(self, 1);
        VoteGreeting other = greeting(peer, 2);
        boolean apart = own.excludes(other) || other.excludes(own);
        forbid(self.casts() && peer.casts(), apart ? "both cast, apart" : "both cast, linked");
        forbid(apart && restore != Restore.ANY_TIME, "the nodes stay apart without cause");
        if (self.casts()) {
            highestCast = Math.max(highestCast, self.vote.turn());
        }
    }

    private static VoteGreeting greeting(Node node, long store) {
        return new VoteGreeting(
                1, store, node.vote, false, StoredTurn.Receipt.NONE, SeatHistory.NONE);
    }

    private void raftSteps() {
        if (self.role != LEADER && self.term < terms) {
            self.term++;
            self.role = CANDIDATE;
            step("campaigns");
        }
        if (peer.term < self.term) {
            tellTerm();
            step("tells its term");
        }
        if (self.role == CANDIDATE && peer.term < self.term && self.end() >= peer.end()) {
            tellTerm();
            lead();
            step("is elected by both");
        }
        if (self.role == CANDIDATE && self.casts()) {
            lead();
            step("is elected by the seat");
        }
        if (self.role == LEADER && self.log.length() < entries) {
            self.log += self.term;
            step("appends");
        }
        if (self.role == LEADER && self.casts()) {
            commit(self.log);
            step("commits alone");
        }
        if (self.role == LEADER && peer.term <= self.term) {
            for (int length = 1; length <= self.log.length(); length++) {
                String sent = self.log.substring(0, length);
                replicate(sent);
                step("replicates");
                replicate(sent);
                commit(sent);
                step("replicates and commits");
            }
        }
    }

    private void voteSteps() {
        long turn = self.vote.turn();
        if (self.claim == NONE && self.vote.mayClaim() && turn < turns) {
            self.claim =
                    without == Without.LOWER_CLAIMS ? VoteState.rowOf(turn + 1) : self.vote.claim();
            step("claims");
        }
        if (self.claim != NONE) {
            write(self.claim);
            self.claim = NONE;
            step("has its claim run");
            self.claim = NONE;
            step("loses its claim");
        }
        raise(self.vote.polledTurn());
        step("polls without an answer");
        raise(self.vote.polledTurn());
        self.vote = remembered(self.vote).read(self.row, self.named);
        step("polls");
        self.vote = greeting(self, 1).meet(greeting(peer, 2));
        step("is greeted");
        if (self.casts() && turn < turns) {
            self.vote = self.vote.released();
            step("releases");
        }
        VoteState offering =
                without == Without.MARKS_AFTER_CASTING ? self.vote.released() : self.vote;
        if ((self.vote.mayOffer() || offering.turn() > turn) && peer.vote.wants(offering.turn())) {
            peer.offer = offering.turn();
            peer.mark =
                    without == Without.CURRENT_TERM_IN_MARKS
                            ? self.end()
                            : position(self.term, self.log);
            step("offers");
        }
        // Early marks, too, are sent only after the release.
        if (self.offer != NONE
                && self.offer <= peer.vote.turn()
                && (without == Without.MARKS || self.end() >= self.mark)) {
            self.vote = self.vote.accepted(self.offer);
            step("accepts");
            raise(self.offer);
            self.vote = self.vote.read(self.row, self.named);
            step("raises the row for an offer");
            raise(self.offer);
            self.vote = self.vote.read(self.row, self.named).accepted(self.offer);
            step("raises the row and accepts");
        }
    }

    private VoteState remembered(VoteState vote) {
        return switch (without) {
            case MEMORY_OF_THE_ROW -> new VoteState(vote.phase(), vote.turn(), NONE, 0);
            case MEMORY_OF_A_LOST_CLAIM -> new VoteState(vote.phase(), vote.turn(), vote.seen(), 0);
            default -> vote;
        };
    }

    private void faults() {
        self.role = FOLLOWER;
        self.offer = NONE;
        self.vote = restarted(self.vote);
        step("restarts");
        if (!restored
                && (restore == Restore.ANY_TIME
                        || (restore == Restore.WHEN_SEEN && isSafe(self) && isSafe(peer)))) {
            for (long row = 0; row < self.row; row += VoteState.rowOf(2)) {
                self.row = peer.row = row;
                self.named = peer.named = false;
                restored = true;
                step("has its database restored");
            }
        }
    }

    private boolean isSafe(Node node) {
        return node.vote.seen() >= VoteState.turnOf(node.row)
                || (node.offer == NONE && node.vote.equals(restarted(node.vote)));
    }

    private VoteState restarted(VoteState vote) {
        VoteState next = VoteState.start(vote.turn(), vote.phase() == Phase.OVERRULED);
        return without == Without.STARTING_UNARMED && next.phase() == Phase.UNARMED
                ? new VoteState(Phase.ARMED, next.turn(), NONE, 0)
                : next;
    }

    private void raise(long turn) {
        write(VoteState.rowOf(turn));
    }

    private void write(long row) {
        if (self.row < row) {
            self.row = row;
            self.named = VoteState.turnOf(row) % 2 == 1;
            if (without != Without.ONE_DATABASE) {
                peer.row = row;
                peer.named = false;
            }
        }
    }

    private void tellTerm() {
        peer.term = self.term;
        peer.role = FOLLOWER;
    }

    private void replicate(String sent) {
        tellTerm();
        peer.log = peer.log.startsWith(sent) ? peer.log : sent;
    }

    private void lead() {
        self.role = LEADER;
        self.ledTerms |= 1 << self.term;
        forbid((self.ledTerms & peer.ledTerms) != 0, "two leaders in a term");
        forbid(
                lastTerm(committed) < self.term && !self.log.startsWith(committed),
                "a leader lacks a committed entry");
    }

    private void commit(String log) {
        if (lastTerm(log) == self.term && !committed.startsWith(log)) {
            forbid(!log.startsWith(committed), "two commits at one index");
            committed = log;
        }
    }

    private static int lastTerm(String log) {
        return log.isEmpty() ? 0 : log.charAt(log.length() - 1) - '0';
    }

    private static int position(int term, String log) {
        return term << 3 | log.length();
    }

    private void forbid(boolean broken, String rule) {
        if (broken && violation.isEmpty()) {
            violation = rule + ", after: " + from.trace;
        }
    }

    private void step(String name) {
        prune(self);
        prune(peer);
        // The factor spreads the hash codes, and maps no two keys to one.
        long one = self.key() * 0x9E3779B97F4A7C15L;
        long other = peer.key() * 0x9E3779B97F4A7C15L;
        if (known.add(new Key(Math.min(one, other), Math.max(one, other), committed, restored))) {
            open.add(
                    new World(
                            actor == 'a' ? self : peer,
                            actor == 'a' ? peer : self,
                            committed,
                            restored,
                            new Trace(from.trace, actor, name)));
        }
        reset();
    }

    /** Drops the facts that can have no effect any more. */
    private void prune(Node node) {
        VoteState vote = node.vote;
        node.ledTerms &= -1 << Math.min(self.term, peer.term);
        if (node.claim <= node.row && (restored || restore == Restore.NEVER)) {
            node.claim = NONE;
        }
        if (node.offer == NONE || !vote.wants(node.offer)) {
            node.offer = NONE;
            node.mark = 0;
        }
        if (restore == Restore.NEVER) {
            // A row that never goes back refuses every claim that a node's memory would prevent.
            node.vote = new VoteState(vote.phase(), vote.turn(), vote.turn(), 0);
            return;
        }
        node.vote =
                new VoteState(
                        vote.phase(),
                        vote.turn(),
                        vote.seen() < vote.turn() ? NONE : vote.seen(),
                        vote.taken() <= vote.turn() ? 0 : vote.taken());
    }

    private void reset() {
        self = (actor == 'a' ? from.a : from.b).copy();
        peer = (actor == 'a' ? from.b : from.a).copy();
        committed = from.committed;
        restored = from.restored;
    }
}
