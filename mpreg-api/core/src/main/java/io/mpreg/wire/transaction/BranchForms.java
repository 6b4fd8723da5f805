package io.mpreg.wire.transaction;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The operations of atomic commits and of branches. */
public final class BranchForms {

    /**
     * Some of the work of a transaction.
     *
     * @param stage the number that the client has chosen for all parts of this work
     */
    public record Part(
            long stage,
            List<DeferredOperation> operations,
            List<Acknowledgement> acknowledgements) {}

    /**
     * The part that completes the work, and is usually all of it.
     *
     * @param staged the number of operations and acknowledgements in the earlier parts
     * @param repeated true if another node may have got the same work
     */
    public record LastPart(Part part, int staged, boolean repeated) {}

    /** The request for an atomic commit. */
    public record Execution(Ulid transaction, LastPart work) {}

    /** The request to prepare a branch. */
    public record BranchWork(BranchId xid, LastPart work) {}

    /**
     * The request for the branches that follow a transaction id.
     *
     * @param local true for those of the connected node only
     */
    public record Recovery(Optional<Ulid> after, boolean local) {}

    /** Some branches, in the order of their transaction ids. */
    public record Page(List<Branch> branches, boolean more) {
        /** Collects the branches of all pages, each of which follows a transaction id. */
        public static List<Branch> all(Function<Optional<Ulid>, Page> pages) {
            Page page = pages.apply(Optional.empty());
            List<Branch> all = new ArrayList<>(page.branches);
            while (page.more) {
                page = pages.apply(Optional.of(all.get(all.size() - 1).transaction()));
                all.addAll(page.branches);
            }
            return all;
        }
    }

    public static final FieldType<BranchId> XID = TEXT.convert(BranchId::parse, BranchId::toString);

    public static final Form<Acknowledgement> ACKNOWLEDGEMENT = Form.of(Acknowledgement.class);

    public static final Form<Branch> BRANCH =
            Form.builder(Branch.class).with(BranchId.class, XID).build();

    private static final Form<Part> PART =
            Form.builder(Part.class)
                    .preset("stage", 0L)
                    .as("operations", TransactionForms.DEFERRED.list())
                    .omitPreset("stage")
                    .build();

    private static final Form<LastPart> LAST_PART =
            Form.builder(LastPart.class)
                    .inline("part", PART)
                    .preset("staged", 0)
                    .atLeast("staged", 0)
                    .omitPreset("staged", "repeated")
                    .build();

    private static final Form<BranchState> STATE = FieldTypes.choice(BranchState.class).in("state");

    public static final Operation<Part, Nothing> STAGE =
            Operation.of("transaction.stage", PART, Nothing.FORM);

    public static final Operation<Execution, Nothing> EXECUTE =
            Operation.of(
                    "transaction.execute",
                    Form.builder(Execution.class).inline("work", LAST_PART).build(),
                    Nothing.FORM);

    public static final Operation<BranchWork, Nothing> PREPARE =
            Operation.of(
                    "branch.prepare",
                    Form.builder(BranchWork.class).as("xid", XID).inline("work", LAST_PART).build(),
                    Nothing.FORM);

    public static final Operation<BranchId, BranchState> COMMIT =
            Operation.of("branch.commit", XID.in("xid"), STATE);

    public static final Operation<BranchId, BranchState> ROLLBACK =
            Operation.of("branch.rollback", XID.in("xid"), STATE);

    public static final Operation<BranchId, Boolean> FORGET =
            Operation.of("branch.forget", XID.in("xid"), FLAG.in("found"));

    public static final Operation<Recovery, Page> RECOVER =
            Operation.of(
                    "branch.recover",
                    Form.builder(Recovery.class).omitPreset("local").build(),
                    Form.builder(Page.class).as("branches", BRANCH.list()).build());

    private BranchForms() {}

    /** Returns a refusal with the detail that says that its work will never take effect. */
    public static MpregException rolledBack(MpregException refusal) {
        Map<String, Object> details = new HashMap<>(refusal.details());
        details.remove("uncertain");
        details.put(TransactionClient.ROLLED_BACK, true);
        return MpregException.of(
                refusal.code(), String.valueOf(refusal.getMessage()), details, refusal);
    }
}
