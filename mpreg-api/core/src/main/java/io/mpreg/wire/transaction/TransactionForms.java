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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
     * @param atOnce true for {@link RelayClient#checkRow}
     */
    public record Check(List<DeferredOperation> operations, boolean strict, boolean atOnce) {}

    /**
     * The answer to a check.
     *
     * @param partial true if the node has left out the checks for which it would have to wait
     */
    public record Checked(boolean partial) {}

    /** The queue that a strategy has chosen for an operation. */
    public record Choice(Ulid operation, int choice) {}

    /** A {@link RowDelivery} as a request. */
    public record Relay(
            String stamp,
            List<DeferredOperation> operations,
            List<Choice> choices,
            boolean takenOver) {

        /** Returns the request for some operations of a delivery, which the caller adds. */
        public static Relay without(RowDelivery delivery, List<Ulid> operations) {
            List<Choice> choices = new ArrayList<>();
            for (Ulid id : operations) {
                Integer choice = delivery.choices().get(id);
                if (choice != null) {
                    choices.add(new Choice(id, choice));
                }
            }
            return new Relay(delivery.stamp().text(), List.of(), choices, delivery.takenOver());
        }

        public RowDelivery delivery() {
            Map<Ulid, Integer> chosen = new HashMap<>();
            choices.forEach(one -> chosen.put(one.operation, one.choice));
            return new RowDelivery(DeliveryStamp.parse(stamp), operations, chosen, takenOver);
        }
    }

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

    public static final Operation<Check, Checked> CHECK =
            Operation.of(
                    "transaction.check",
                    Form.builder(Check.class)
                            .as("operations", OPERATIONS)
                            .omitPreset("strict")
                            .omitPreset("atOnce")
                            .build(),
                    Form.builder(Checked.class).omitPreset("partial").build());

    public static final Operation<Preparation, Nothing> PREPARE =
            Operation.of(
                    "transaction.prepare",
                    Form.builder(Preparation.class).as("operations", OPERATIONS).build(),
                    Nothing.FORM);

    public static final Operation<Ulid, Boolean> COMMIT =
            Operation.of("transaction.commit", ULID.in("transaction"), FLAG.in("found"));

    public static final Operation<Ulid, Boolean> ROLLBACK =
            Operation.of("transaction.rollback", ULID.in("transaction"), FLAG.in("found"));

    private static final Form<List<Refused>> REFUSED =
            Form.builder(Refused.class)
                    .inline("error", ErrorForms.ERROR)
                    .build()
                    .list()
                    .in("refused");

    public static final Operation<List<DeferredOperation>, List<Refused>> DELIVER =
            Operation.of("transaction.deliver", OPERATIONS.in("operations"), REFUSED);

    public static final Operation<Relay, List<Refused>> RELAY =
            Operation.of(
                    "transaction.relay",
                    Form.builder(Relay.class)
                            .as("operations", OPERATIONS)
                            .as(
                                    "choices",
                                    Form.builder(Choice.class).build().list().orElse(List.of()))
                            .omitPreset("takenOver")
                            .build(),
                    REFUSED);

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
