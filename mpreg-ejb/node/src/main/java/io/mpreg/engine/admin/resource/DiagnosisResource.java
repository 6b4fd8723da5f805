package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.diagnosis.Cause;
import io.mpreg.engine.admin.diagnosis.ClusterDiagnosis;
import io.mpreg.engine.admin.diagnosis.Facts;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.alert.AlertType;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Sighting;
import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.engine.cluster.spi.Witness;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.monitor.ApplicationSetup;
import io.mpreg.wire.monitor.MonitorForms;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The causes of the cluster's trouble, and the databases as its servers see them. */
final class DiagnosisResource {

    private static final Form<Cause> CAUSE = Form.of(Cause.class);

    private final Step<List<Facts.Database>> databases;
    private final Clock clock;

    DiagnosisResource(MemberSteps steps, Clock clock) {
        this.clock = clock;
        databases =
                steps.add(
                        "databases",
                        Form.of(Facts.Database.class).list(),
                        DiagnosisResource::ownDatabases);
    }

    private static List<Facts.Database> ownDatabases(Inquiry in) {
        in.authorize(MonitorForms.ALERTS);
        return in.node().monitor().applications().setups().stream()
                .flatMap(
                        one ->
                                one.setup().flatMap(ApplicationSetup::database).stream()
                                        .map(
                                                report ->
                                                        new Facts.Database(
                                                                in.nodeId(),
                                                                one.application(),
                                                                report)))
                .toList();
    }

    Row get(Inquiry in) {
        in.authorize(MonitorForms.ALERTS);
        Facts facts = facts(in);
        return new Row()
                .with("node", facts.self())
                .with("causes", ClusterDiagnosis.of(facts).stream().map(CAUSE::json).toList())
                .with(
                        "alive",
                        facts.missing().stream()
                                .filter(Sighting::isAlive)
                                .map(Sighting::node)
                                .toList())
                .with(
                        "databases",
                        ClusterDiagnosis.databases(facts).entrySet().stream()
                                .flatMap(
                                        all ->
                                                all.getValue().stream()
                                                        .map(one -> row(all.getKey(), one)))
                                .toList());
    }

    private static Row row(String database, Facts.Database one) {
        return new Row()
                .with("database", database)
                .with("node", one.node())
                .with("application", one.application())
                .with("product", one.report().product())
                .with("address", one.report().address())
                .with("awayMs", one.report().awayMs());
    }

    private Facts facts(Inquiry in) {
        Optional<Cluster> cluster = in.node().cluster();
        Witness witness = cluster.map(Cluster::witness).orElse(Witness.NONE);
        VoteStatus vote = witness.status();
        Instant now = clock.instant();
        return new Facts(
                in.nodeId(),
                now,
                cluster.map(all -> all.members().stream().map(Member::node).sorted().toList())
                        .orElse(List.of(in.nodeId())),
                in.node().missingMembers().stream().sorted().map(witness::sighting).toList(),
                in.node().monitor().alerts().active().stream()
                        .filter(alert -> alert.type().equals(AlertType.MEMBER_MISSING.label()))
                        .map(alert -> now.minusMillis((long) (alert.value() * 1000)))
                        .min(Comparator.naturalOrder()),
                cluster.map(all -> all.standing().isCurrent()).orElse(true),
                in.node().queues().ownership().ownerless().size(),
                vote,
                databases.everywhere(in).stream().flatMap(List::stream).toList());
    }
}
