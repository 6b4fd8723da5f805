package io.mpreg.api.monitor;

import java.time.Instant;
import java.util.Locale;

/**
 * A value that has reached its threshold.
 *
 * @param id the same from the alert's start until it is resolved
 * @param type the last segment of its topic, such as {@code queue_age}
 * @param severity the highest threshold reached
 * @param subjectKind {@code system}, {@code queue}, {@code link}, {@code replicas}, {@code node} or
 *     {@code transactions}
 * @param subject the name of the system, queue, other cluster, replica group or node
 * @param message a sentence with the subject, the value and the start
 * @param value the latest value: seconds, a share from 0 to 1, or a count
 * @param threshold the threshold of the severity, in the same unit
 * @param since the alert's start
 * @param node the reporting node
 * @since 0.2
 */
public record Alert(
        String id,
        String type,
        Severity severity,
        String subjectKind,
        String subject,
        String message,
        double value,
        double threshold,
        Instant since,
        String node) {

    /** The urgency of an alert. */
    public enum Severity {
        /** Needs attention. */
        WARNING,
        /** Needs attention now. */
        CRITICAL;

        /** Returns the lower-case name used in topics, keys and on the wire. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
