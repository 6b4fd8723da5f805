package io.mpreg.engine.session.queue;

import static io.mpreg.engine.gate.Action.BROWSE;
import static io.mpreg.engine.gate.Action.SEND;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;
import static io.mpreg.wire.transaction.TransactionForms.CHECK;
import static io.mpreg.wire.transaction.TransactionForms.COMMIT;
import static io.mpreg.wire.transaction.TransactionForms.DELIVER;
import static io.mpreg.wire.transaction.TransactionForms.GET;
import static io.mpreg.wire.transaction.TransactionForms.LIST;
import static io.mpreg.wire.transaction.TransactionForms.PREPARE;
import static io.mpreg.wire.transaction.TransactionForms.RELAY;
import static io.mpreg.wire.transaction.TransactionForms.ROLLBACK;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.transaction.LocalBranches;
import io.mpreg.engine.transaction.LocalTransactions;
import io.mpreg.wire.Mistakes;
import io.mpreg.wire.transaction.BranchForms;
import io.mpreg.wire.transaction.TransactionForms;
import io.mpreg.wire.transaction.TransactionForms.Check;
import io.mpreg.wire.transaction.TransactionForms.Checked;
import io.mpreg.wire.transaction.TransactionForms.Contents;
import io.mpreg.wire.transaction.TransactionForms.Lookup;
import io.mpreg.wire.transaction.TransactionForms.Preparation;
import io.mpreg.wire.transaction.TransactionForms.Refused;
import java.util.List;
import java.util.Map;

/**
 * The operations of transactions. Most of them run on lanes, so that the threads of one client
 * share forces and do not hold up its other requests. The requests of one transaction share a lane,
 * and keep their order.
 */
public final class TransactionOperations {

    /** The size at which a page of operations ends. */
    private static final int PAGE_BYTES = 256 << 10;

    private TransactionOperations() {}

    /* Each deferred operation needs its own action, and another owner's transaction TRANSPORT. */
    public static void operations(OperationRows<LocalTransactions> rows) {
        rows.add(CHECK, SEND, READER, TransactionOperations::check)
                .onLane(q -> q.operations().get(0).id());
        rows.addVoid(PREPARE, SEND, READER, (on, q) -> on.prepare(q.transaction(), q.operations()))
                .onLane(Preparation::transaction);
        rows.breaker(UNLESS_FORCED)
                .add(COMMIT, SEND, READER, TransactionClient::commit)
                .onLane(id -> id);
        rows.breaker(UNLESS_FORCED)
                .add(ROLLBACK, SEND, READER, TransactionClient::rollback)
                .onLane(id -> id);
        rows.add(DELIVER, SEND, READER, (on, all) -> refused(on.deliver(all)))
                .onLane(all -> all.get(0).id());
        rows.add(RELAY, SEND, READER, (on, q) -> refused(on.relay(q.delivery())))
                .onLane(q -> q.operations().get(0).id());
        rows.add(LIST, BROWSE, WORKER, TransactionClient::undecided);
        rows.add(GET, BROWSE, WORKER, TransactionOperations::get);
        rows.addVoid(BranchForms.STAGE, SEND, READER, (on, part) -> on.staged().add(part))
                .onLane(BranchForms.Part::stage);
        rows.addVoid(
                        BranchForms.EXECUTE,
                        SEND,
                        READER,
                        (on, q) ->
                                on.execute(
                                        q.transaction(), whole(on, q.work()), q.work().repeated()))
                .onLane(BranchForms.Execution::transaction);
        branches(rows);
    }

    private static Checked check(LocalTransactions on, Check request) {
        Edition edition = request.strict() ? Mistakes.STRICT : Edition.DEFAULT;
        boolean partial = false;
        for (DeferredOperation one : request.operations()) {
            partial |= !on.check(one, edition, request.atOnce());
        }
        return new Checked(partial);
    }

    private static void branches(OperationRows<LocalTransactions> rows) {
        rows.addVoid(
                        BranchForms.PREPARE,
                        SEND,
                        READER,
                        (on, q) ->
                                on.branches()
                                        .prepare(q.xid(), whole(on, q.work()), q.work().repeated()))
                .onLane(BranchForms.BranchWork::xid);
        OperationRows<LocalBranches> ending =
                rows.on(LocalTransactions::branches).breaker(UNLESS_FORCED);
        ending.add(BranchForms.COMMIT, SEND, READER, LocalBranches::commit).onLane(xid -> xid);
        ending.add(BranchForms.ROLLBACK, SEND, READER, LocalBranches::rollback).onLane(xid -> xid);
        ending.add(BranchForms.FORGET, SEND, READER, LocalBranches::forget).onLane(xid -> xid);
        ending.add(BranchForms.RECOVER, SEND, READER, LocalBranches::page).onLane(page -> page);
    }

    private static TransactionWork whole(LocalTransactions client, BranchForms.LastPart last) {
        return client.staged().complete(last.part(), last.staged());
    }

    private static List<Refused> refused(Map<Ulid, MpregException> refusals) {
        return refusals.entrySet().stream()
                .map(one -> new Refused(one.getKey(), one.getValue()))
                .toList();
    }

    private static Contents get(TransactionClient client, Lookup lookup) {
        List<DeferredOperation> all = client.operations(lookup.transaction());
        PageBuffer<DeferredOperation> page =
                new PageBuffer<>(TransactionForms.DEFERRED, PAGE_BYTES);
        int next = lookup.offset();
        while (next < all.size() && page.add(all.get(next))) {
            next++;
        }
        return new Contents(page.items(), all.size());
    }
}
