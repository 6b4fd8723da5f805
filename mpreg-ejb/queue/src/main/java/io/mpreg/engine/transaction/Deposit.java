package io.mpreg.engine.transaction;

import io.mpreg.wire.form.Form;
import java.util.List;
import java.util.stream.Stream;

/**
 * The registry's record of a transaction, beside the parts of its notes. It is stored, so the names
 * of the components must not change.
 *
 * @param holder the only node that carries the decision out
 * @param parts the number of parts; 0 once the holder has finished
 * @param stored the number of parts that have arrived
 * @param keepers the nodes that may have the transaction on their disks. The record stays until
 *     each has released it.
 */
record Deposit(String holder, Decision decision, int parts, int stored, List<String> keepers) {
    static final Form<Deposit> FORM = Form.of(Deposit.class);

    /** The outcome, which the first claim sets for good. */
    enum Decision {
        NONE,
        COMMIT,
        ROLLBACK
    }

    boolean isDecided() {
        return decision != Decision.NONE;
    }

    /** Returns whether the notes are there, so that any node can go on with them. */
    boolean isWhole() {
        return parts > 0 && stored == parts;
    }

    Deposit heldBy(String node, Decision outcome) {
        return new Deposit(
                node,
                outcome,
                parts,
                stored,
                Stream.concat(keepers.stream(), Stream.of(node)).distinct().toList());
    }

    Deposit withStored(int count) {
        return new Deposit(holder, decision, parts, count, keepers);
    }

    Deposit releasedBy(String node) {
        List<String> others = keepers.stream().filter(other -> !other.equals(node)).toList();
        return holder.equals(node)
                ? new Deposit(holder, decision, 0, 0, others)
                : new Deposit(holder, decision, parts, stored, others);
    }
}
