package io.mpreg.faults.load;

import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.history.DeliveryAudit.Findings;
import io.mpreg.history.DeliveryAudit.Kind;
import io.mpreg.history.StreamAudit;
import java.util.List;
import java.util.Map;

/** The result lines of an audit. */
public final class AuditReport {
    private static final int EXAMPLES = 20;

    private AuditReport() {}

    /** Prints the counts of streams and the first violations of each kind, and returns all. */
    public static List<StreamAudit.Violation> print(
            List<StreamAudit> streams, Lines lines, Map<String, ?> settings) {
        List<StreamAudit.Violation> all =
                streams.stream().flatMap(stream -> stream.check().stream()).toList();
        lines.result(
                "offsets", Series.of(streams.stream().mapToLong(StreamAudit::end).sum()), settings);
        lines.result(
                "seeks", Series.of(streams.stream().mapToLong(StreamAudit::seeks).sum()), settings);
        lines.result(
                "leased",
                Series.of(streams.stream().mapToLong(StreamAudit::leased).sum()),
                settings);
        lines.result(
                "announced",
                Series.of(streams.stream().mapToLong(StreamAudit::announced).sum()),
                settings);
        for (StreamAudit.Kind kind : StreamAudit.Kind.values()) {
            List<StreamAudit.Violation> own =
                    all.stream().filter(one -> one.kind() == kind).toList();
            lines.result(kind.label(), Series.of(own.size()), settings);
            own.stream().limit(EXAMPLES).forEach(violation -> lines.progress(violation.text()));
        }
        return all;
    }

    /** Prints the counts and the first violations of each kind, and throws if there is any. */
    public static void print(Findings findings, Lines lines, Map<String, ?> settings) {
        lines.result("confirmed", Series.of(findings.confirmed()), settings);
        lines.result("redelivered", Series.of(findings.redelivered()), settings);
        for (Kind kind : Kind.values()) {
            lines.result(kind.label(), Series.of(findings.count(kind)), settings);
            findings.violations().stream()
                    .filter(violation -> violation.kind() == kind)
                    .limit(EXAMPLES)
                    .forEach(violation -> lines.progress(violation.text()));
        }
        if (!findings.violations().isEmpty()) {
            throw new IllegalStateException(findings.toString());
        }
    }
}
