package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.admin.inquiry.AuditLog;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.RouteTable;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.definitions.Change;
import io.mpreg.engine.definitions.NodeDefinitions;
import io.mpreg.engine.definitions.Plan;
import io.mpreg.engine.definitions.Survey;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.wire.form.Form;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The definitions of the cluster as one file. */
final class DefinitionsResource {

    private static final Form<Plan.Kept> KEPT = Form.of(Plan.Kept.class);

    private final Step<Survey> survey;

    private DefinitionsResource(MemberSteps steps) {
        this.survey = steps.add("definitions survey", Form.of(Survey.class), in -> of(in).survey());
    }

    static void addTo(RouteTable routes, MemberSteps steps) {
        DefinitionsResource resource = new DefinitionsResource(steps);
        routes.add("GET /definitions", DefinitionsResource::export);
        routes.add("POST /definitions/diff", resource::diff);
        routes.add("POST /definitions/import", resource::importFile);
    }

    private static NodeDefinitions of(Inquiry in) {
        return new NodeDefinitions(in.node(), in.caller());
    }

    private static Row export(Inquiry in) {
        return new Row()
                .with("file", new String(of(in).export(sections(in)), StandardCharsets.UTF_8));
    }

    private Row diff(Inquiry in) {
        return row(of(in).compare(file(in), pruning(in)));
    }

    private Row importFile(Inquiry in) {
        DefinitionsFile file = file(in);
        NodeDefinitions definitions = of(in);
        if (in.given().flag("dryRun")) {
            return row(definitions.plan(file, pruning(in)));
        }
        return row(
                definitions.apply(
                        () -> agreed(in, definitions.plan(file, pruning(in))),
                        change -> audit(in, change)));
    }

    private static Plan agreed(Inquiry in, Plan plan) {
        if (in.given().has("plan") && !in.text("plan").equals(plan.digest())) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "the differences are no longer those that were shown, so nothing was changed; look at them again",
                    Map.of("field", "plan"));
        }
        return plan;
    }

    private static void audit(Inquiry in, Change change) {
        AuditLog.write(in.caller(), "importDefinitions", Map.of("change", change.text()), "ok");
    }

    private static Set<Section> sections(Inquiry in) {
        if (!in.given().has("sections")) {
            return EnumSet.allOf(Section.class);
        }
        return Stream.of(in.text("sections").split(",", -1))
                .map(key -> Section.of("sections", key.strip()))
                .collect(Collectors.toSet());
    }

    private static DefinitionsFile file(Inquiry in) {
        if (in.given().has("file") == in.given().has("base64")) {
            throw MpregRequestException.field("file", "give either file or base64");
        }
        byte[] bytes;
        try {
            bytes =
                    in.given().has("file")
                            ? in.text("file").getBytes(StandardCharsets.UTF_8)
                            : Base64.getDecoder().decode(in.text("base64").replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            throw MpregRequestException.field("base64", "it is not base64");
        }
        return DefinitionsFile.read(bytes).only(sections(in));
    }

    /* A silent member may be the one whose configuration declares a queue, or that counts it. */
    private Optional<Survey> pruning(Inquiry in) {
        if (!in.given().flag("prune")) {
            return Optional.empty();
        }
        MemberAnswers<Survey> all = survey.everywhere(in.about(Map.of()));
        if (!all.silent().isEmpty()) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "pruning needs an answer from every member, but "
                            + all.silent()
                            + " gave none; try again, upgrade them, or import without pruning");
        }
        return Optional.of(Survey.of(all.byNode().values()));
    }

    private static Row row(Plan plan) {
        return new Row()
                .with("changes", plan.changes().stream().map(Change::json).toList())
                .with("kept", plan.kept().stream().map(KEPT::json).toList())
                .with("unlisted", plan.unlisted())
                .with("plan", plan.digest());
    }
}
