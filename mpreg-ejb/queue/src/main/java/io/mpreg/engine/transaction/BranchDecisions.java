package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.transaction.PreparedTransaction.State;
import io.mpreg.wire.transaction.BranchForms;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The requests of transaction managers about stored branches, at whatever node a branch is.
 *
 * <p><b>Threads.</b> Thread-safe. Every request blocks.
 */
final class BranchDecisions {
    private static final int PAGE = 100;

    enum Verb {
        COMMIT,
        ROLLBACK,
        FORGET
    }

    record Decision(Caller caller, Ulid transaction, Verb verb) {}

    /** The state after a commit or a rollback, or the state that was forgotten. */
    record Result(BranchState state) {}

    /** Only nodes of 0.5.0 read the owner, which is the caller's. */
    record Listing(String owner, Optional<Ulid> after, Caller caller) {
        boolean includes(Ulid id, Caller sender) {
            return caller.isOwner(sender.owner()) && after.map(id::compareTo).orElse(1) > 0;
        }
    }

    /** A commit waits for the owners of its queues. */
    private static final MemberQuestion<Decision, Result> DECIDE =
            MemberQuestion.of(FrameType.BRANCH_DECIDE, Decision.class, Result.class)
                    .within(Duration.ofSeconds(20));

    private static final MemberQuestion<Listing, List<Branch>> LIST =
            MemberQuestion.of(
                    FrameType.BRANCH_LIST,
                    BodyCodec.of(Listing.class),
                    BodyCodec.of(BranchForms.BRANCH.list()));

    private final TransactionTable table;
    private final TransactionSearch search;
    private final OperationRunner runner;
    private final TransactionMembers members;
    private final Optional<Takeovers> takeovers;
    private final Optional<Deposits> deposits;

    BranchDecisions(
            TransactionTable table,
            TransactionSearch search,
            TransactionServices services,
            Optional<Takeovers> takeovers) {
        this.takeovers = takeovers;
        this.deposits = services.deposits();
        this.table = table;
        this.search = search;
        this.runner = services.runner();
        this.members = services.members();
        members.questions.answer(DECIDE, decision -> new Result(decideHere(decision)));
        members.questions.answer(LIST, this::pageForMember);
    }

    /** Returns the state after a commit or a rollback, or the state that was forgotten. */
    BranchState decide(Caller caller, BranchId xid, Verb verb) {
        table.checkOpen();
        Ulid id = TransactionHead.idOf(xid);
        Decision decision = new Decision(caller, id, verb);
        // A transaction manager may roll back a branch whose prepare request has timed out and is
        // still on its way. So a rollback fences the id: a node that does not have the branch
        // refuses that request if it arrives later.
        boolean fence = verb == Verb.ROLLBACK;
        if (fence) {
            table.fence(id);
        }
        if (search.here(id).isPresent()) {
            return decideHere(decision);
        }
        Optional<TransactionSearch.Place> place;
        try {
            place = search.elsewhere(id, fence);
        } catch (MpregException silence) {
            return takeOver(decision).orElseThrow(() -> silence);
        }
        return place.map(found -> members.ask(found.node(), DECIDE, decision).state)
                .or(() -> takeOver(decision))
                .orElse(BranchState.UNKNOWN);
    }

    private Optional<BranchState> takeOver(Decision decision) {
        return takeovers
                .filter(all -> decision.verb != Verb.FORGET && all.mayHave(decision.transaction))
                .flatMap(
                        all ->
                                all.decide(
                                        decision.transaction,
                                        decision.verb == Verb.COMMIT
                                                ? Deposit.Decision.COMMIT
                                                : Deposit.Decision.ROLLBACK,
                                        sender -> authorize(decision, sender)));
    }

    private void authorize(Decision decision, Caller sender) {
        if (!decision.caller.isOwner(sender.owner())) {
            runner.context(decision.caller)
                    .permissions()
                    .authorize(
                            Action.TRANSPORT,
                            "branch." + decision.verb.name().toLowerCase(Locale.ROOT));
        }
    }

    private BranchState decideHere(Decision decision) {
        table.checkOpen();
        PreparedTransaction branch = table.find(decision.transaction).orElse(null);
        if (branch == null) {
            return table.outcome(decision.transaction)
                    .map(end -> end.isCommitted() ? BranchState.COMMITTED : BranchState.ROLLED_BACK)
                    .orElse(BranchState.UNKNOWN);
        }
        if (!branch.isBranch()) {
            return BranchState.UNKNOWN;
        }
        authorize(decision, branch.sender);
        synchronized (branch) {
            if (branch.state() == State.PREPARING) {
                throw TransactionMessages.underWay(branch.id);
            }
            if (decision.verb == Verb.FORGET) {
                BranchState before = branch.branchState();
                if (branch.forget()) {
                    table.conclude(branch);
                }
                return before;
            }
            if (branch.state() == State.PREPARED && decision.verb == Verb.COMMIT) {
                table.commit(branch);
            } else if (branch.state() == State.PREPARED) {
                table.rollback(branch);
            }
            if (branch.branchState() == BranchState.COMMITTED
                    && branch.deposit.withholdsCommit(branch.sender)) {
                throw MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        "only this node has the commit of transaction "
                                + branch.id
                                + ", because it reaches no majority; commit again, at any node",
                        Map.of("uncertain", true));
            }
            return branch.branchState();
        }
    }

    /** Returns some of a caller's branches, in the order of their transaction ids. */
    BranchForms.Page page(Caller caller, BranchForms.Recovery request) {
        Listing listing = new Listing(caller.owner(), request.after(), caller);
        List<Branch> page = request.local() ? pageHere(listing, false) : pageOfAll(caller, listing);
        return new BranchForms.Page(page, page.size() == PAGE);
    }

    private List<Branch> pageOfAll(Caller caller, Listing listing) {
        Optional<String> leader = deposits.flatMap(Deposits::leader);
        Set<String> excused = new HashSet<>(excused(caller));
        MemberAnswers<List<Branch>> others = members.askOthers(LIST, listing);
        List<Branch> page =
                firstPage(
                        Stream.of(
                                        pageHere(listing, true).stream(),
                                        others.stream().flatMap(List::stream),
                                        deposited(listing, Takeovers::inTransit).stream())
                                .flatMap(Function.identity()));
        boolean leaderAnswered =
                leader.equals(deposits.flatMap(Deposits::leader))
                        && leader.filter(
                                        node ->
                                                node.equals(members.self())
                                                        || others.byNode().containsKey(node))
                                .isPresent();
        // A node that has joined or left meanwhile may be in neither list.
        excused.retainAll(excused(caller));
        try {
            members.requireAll(others, leaderAnswered ? excused : Set.of());
        } catch (MpregException silence) {
            throw !BranchPledges.covers(caller) || deposits.orElseThrow().pledges.binds(caller)
                    ? silence
                    : MpregException.of(
                            silence.code(),
                            silence.getMessage()
                                    + ". With three nodes and the rule xa-branches=auto first in mpreg.queue.replicas, later scans need only a majority",
                            silence.details(),
                            silence);
        }
        return page;
    }

    private Set<String> excused(Caller caller) {
        return deposits.map(all -> all.pledges.excused(caller)).orElse(Set.of());
    }

    /* Only the leader's copy of the registry is sure to have the deposits of absent nodes. */
    private List<Branch> pageForMember(Listing listing) {
        List<Branch> absent =
                deposits.filter(Deposits::isLeader).isPresent()
                        ? deposited(listing, Takeovers::inTransit)
                        : List.of();
        return firstPage(Stream.concat(pageHere(listing, true).stream(), absent.stream()));
    }

    private List<Branch> deposited(
            Listing listing, Function<Takeovers, Stream<TransactionHead>> some) {
        return takeovers.stream()
                .flatMap(some)
                .filter(head -> listing.includes(head.id(), head.sender()))
                .map(head -> branch(head, BranchState.PREPARED))
                .toList();
    }

    /*
     * Lists the branches of this node. A local recovery scan leaves out those that were adopted
     * from another node. The transaction manager of this node's server has no record of them, and
     * would roll them back.
     */
    private List<Branch> pageHere(Listing listing, boolean withAdopted) {
        table.checkOpen();
        List<Branch> lost = deposited(listing, Takeovers::lostHere);
        Stream<Branch> stored =
                table.all()
                        .filter(
                                one ->
                                        listing.includes(one.id, one.sender)
                                                && (withAdopted || !one.isAdopted()))
                        .flatMap(one -> listed(one).stream());
        return firstPage(Stream.concat(stored, lost.stream()));
    }

    private static List<Branch> firstPage(Stream<Branch> all) {
        Map<Ulid, Branch> distinct = new TreeMap<>();
        all.forEachOrdered(one -> distinct.putIfAbsent(one.transaction(), one));
        return distinct.values().stream().limit(PAGE).toList();
    }

    /** Describes a transaction if it is a branch that waits for its transaction manager. */
    Optional<Branch> listed(PreparedTransaction transaction) {
        BranchState state = transaction.branchState();
        if (!transaction.isBranch() || (state != BranchState.PREPARED && !isHeuristic(state))) {
            return Optional.empty();
        }
        return transaction.head.map(head -> branch(head, state));
    }

    private Branch branch(TransactionHead head, BranchState state) {
        return new Branch(
                head.xid().orElseThrow(),
                head.id(),
                state,
                members.self(),
                head.sender().application(),
                head.sender().principal(),
                Instant.ofEpochMilli(head.since()),
                head.operations(),
                head.acknowledgements(),
                head.targets());
    }

    static boolean isHeuristic(BranchState state) {
        return state == BranchState.HEURISTIC_COMMIT || state == BranchState.HEURISTIC_ROLLBACK;
    }
}
