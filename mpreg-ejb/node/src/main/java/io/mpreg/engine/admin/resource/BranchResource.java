package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.transaction.Branch;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.gate.Action;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.transaction.BranchForms;
import io.mpreg.wire.transaction.TransactionForms;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The branches that wait for their transaction manager, and those that were decided by hand. */
final class BranchResource {
    static final Paging BRANCHES =
            Paging.by("preparedAt", "transaction", "node")
                    .searching("xid", "state", "application", "principal", "targets");

    private final Step<Boolean> stores;

    BranchResource(MemberSteps steps) {
        stores = steps.add("stores branch", FieldTypes.FLAG, in -> named(in).isPresent());
    }

    static Stream<Row> own(Inquiry in) {
        return stored(in).map(one -> Row.of(BranchForms.BRANCH.json(one)));
    }

    static Row forget(Inquiry in) {
        Branch branch =
                named(in)
                        .orElseThrow(
                                () ->
                                        MpregRequestException.notFound(
                                                "branch", in.text("transaction")));
        return in.about(Map.of("xid", branch.xid().toString()))
                .reply(BranchForms.FORGET, in.client().transactions().branches()::forget);
    }

    /** Returns the member that stores the request's branch. */
    String holder(Inquiry in, Operation<?, ?> change) {
        MemberAnswers<Boolean> all = stores.everywhere(in);
        for (Map.Entry<String, Boolean> answer : all.byNode().entrySet()) {
            if (answer.getValue()) {
                return answer.getKey();
            }
        }
        // The branch may exist, hidden from this caller.
        in.permissions().authorize(Action.TRANSPORT, change.name());
        throw all.notFound("branch", in.text("transaction"));
    }

    private static Optional<Branch> named(Inquiry in) {
        return stored(in)
                .filter(
                        one ->
                                one.transaction()
                                        .toString()
                                        .equalsIgnoreCase(in.text("transaction")))
                .findAny();
    }

    private static Stream<Branch> stored(Inquiry in) {
        in.authorize(TransactionForms.LIST);
        return in.client().transactions().storedBranches();
    }
}
