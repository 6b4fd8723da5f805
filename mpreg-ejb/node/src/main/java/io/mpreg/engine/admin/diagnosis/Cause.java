package io.mpreg.engine.admin.diagnosis;

import io.mpreg.engine.alert.AlertType;
import java.util.List;
import java.util.stream.Stream;

/**
 * One fault, in three sentences.
 *
 * @param summary what has happened
 * @param effect what still works, and what waits
 * @param remedy what to do
 * @param explains the alerts that are its symptoms
 */
public record Cause(
        Kind cause, String summary, String effect, String remedy, List<Symptom> explains) {

    /** The kinds of fault. */
    public enum Kind {
        /** This node lacks a majority. */
        NO_MAJORITY,
        /** Other nodes are missing, and this one serves without them. */
        NODE_MISSING,
        /** Servers do not reach a database. */
        DATABASE_AWAY,
        /** Work waits for locks in a database. */
        LOCK_WAIT
    }

    /**
     * Some alerts.
     *
     * @param subject the start of their subjects; empty for all
     */
    public record Symptom(String alert, String subject) {
        static Stream<Symptom> of(String subject, AlertType... types) {
            return Stream.of(types).map(type -> new Symptom(type.label(), subject));
        }
    }
}
