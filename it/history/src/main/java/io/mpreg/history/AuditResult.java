package io.mpreg.history;

import java.util.List;

/**
 * The result of the check of a lock, a counter, a schedule or sagas.
 *
 * @param succeeded the operations that are known to have taken effect
 * @param uncertain the operations without an answer, which may have taken effect
 * @param violations one sentence for each, which begins with its kind and a colon
 */
public record AuditResult(int succeeded, int uncertain, List<String> violations) {
    public AuditResult {
        violations = List.copyOf(violations);
    }
}
