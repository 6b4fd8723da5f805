package io.mpreg.wire.transaction;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.PAYLOAD;
import static io.mpreg.wire.form.FieldTypes.ULID;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.ErrorForms;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.util.List;

/** The operations of transactions. */
public final class TransactionForms {

    /** More operations for a transaction. */
    public record Preparation(Ulid transaction, List<DeferredOperation> operations) {}

    /** An operation that the node did not deliver, with the reason. */
    public record Refused(Ulid operation, MpregException error) {}

    /**
     * The request to check operations.
     *
     * @param strict true to refuse a message that would be deleted before it is due
     */
    public record Check(List<DeferredOperation> operations, boolean strict) {}

    /** A request for the operations of a transaction, from a position on. */
    public record Lookup(Ulid transaction, int offset) {}

    /** Some operations of a transaction, and the number of all. */
    public record Contents(List<DeferredOperation> operations, int count) {}

    /** Its fields depend on the kind of the operation, and are those of the stored format. */
    public static final Form<DeferredOperation> DEFERRED =
            Form.byHand(
                    List.of("operation", "kind", "target", "payload"),
                    TransactionForms::deferred,
                    (operation, out) -> {
                        out.putAll(operation.fields());
                        out.put("payload", PAYLOAD.json(operation.payload()));
                    });

    private static final FieldType<List<DeferredOperation>> OPERATIONS =
            FieldTypes.notEmpty(DEFERRED.list());

    public static final Form<UndecidedTransaction> UNDECIDED =
            Form.builder(UndecidedTransaction.class)
                    .rename("id", "transaction")
                    .rename("operations", "count")
                    .build();

    public static final Operation<Check, Nothing> CHECK =
            Operation.of(
                    "transaction.check",
                    Form.builder(Check.class)
                            .as("operations", OPERATIONS)
                            .omitPreset("strict")
                            .build(),
                    Nothing.FORM);

    public static final Operation<Preparation, Nothing> PREPARE =
            Operation.of(
                    "transaction.prepare",
                    Form.builder(Preparation.class).as("operations", OPERATIONS).build(),
                    Nothing.FORM);

    public static final Operation<Ulid, Boolean> COMMIT =
            Operation.of("transaction.commit", ULID.in("transaction"), FLAG.in("found"));

    public static final Operation<Ulid, Boolean> ROLLBACK =
            Operation.of("transaction.rollback", ULID.in("transaction"), FLAG.in("found"));

    public static final Operation<List<DeferredOperation>, List<Refused>> DELIVER =
            Operation.of(
                    "transaction.deliver",
                    OPERATIONS.in("operations"),
                    Form.builder(Refused.class)
                            .inline("error", ErrorForms.ERROR)
                            .build()
                            .list()
                            .in("refused"));

    public static final Operation<Integer, List<UndecidedTransaction>> LIST =
            Operation.of(
                    "transaction.list",
                    FieldTypes.integerFrom(1).orElse(100).in("limit"),
                    UNDECIDED.list().in("transactions"));

    public static final Operation<Lookup, Contents> GET =
            Operation.of(
                    "transaction.get",
                    Form.builder(Lookup.class).preset("offset", 0).atLeast("offset", 0).build(),
                    Form.builder(Contents.class).as("operations", OPERATIONS).build());

    private TransactionForms() {}

    private static DeferredOperation deferred(Fields in) {
        Payload payload = in.payload("payload");
        try {
            return DeferredOperation.of(in.fields(), payload);
        } catch (MpregRequestException e) {
            throw in.invalid(
                    String.valueOf(e.details().get("field")),
                    String.valueOf(e.details().get("reason")));
        }
    }
}
