package io.mpreg.engine.admin.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.mpreg.api.Payload;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.admin.Administration;
import io.mpreg.engine.admin.inquiry.Curves;
import io.mpreg.engine.registry.spi.PairNode;
import io.mpreg.engine.registry.spi.RegistryStatus;
import io.mpreg.engine.session.queue.SendOperations;
import io.mpreg.engine.session.spi.ClusterAdministration.Recovered;
import io.mpreg.engine.session.spi.ClusterForms;
import io.mpreg.engine.session.spi.SessionForms;
import io.mpreg.engine.session.topic.TopicOperations;
import io.mpreg.wire.Fields;
import io.mpreg.wire.cache.EntryForms;
import io.mpreg.wire.federation.FederationForms;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.lock.CounterForms;
import io.mpreg.wire.lock.LockForms;
import io.mpreg.wire.monitor.MonitorForms;
import io.mpreg.wire.queue.QueueForms;
import io.mpreg.wire.queue.StreamForms;
import io.mpreg.wire.replica.ReplicaForms;
import io.mpreg.wire.route.RouteForms;
import io.mpreg.wire.rpc.WorkflowForms;
import io.mpreg.wire.schedule.ScheduleForms;
import io.mpreg.wire.transaction.TransactionForms;
import java.io.IOException;
import java.io.InputStream;
import java.util.AbstractMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the schemas of the OpenAPI document with the forms. {@code RecordedRestTest} does the
 * same for the rows that resources build field by field.
 */
class OpenApiFormsTest {

    static Stream<Arguments> schemas() {
        return Stream.of(
                arguments("QueueSettings", QueueForms.SETTINGS.names()),
                arguments("QueueSettings", without(QueueForms.SPEC.names(), "queue")),
                arguments("StreamGroup", Form.of(StreamInfo.Group.class).names()),
                arguments("Seek", without(StreamForms.SEEK.request().names(), "queue")),
                arguments("StreamStart", with(StreamForms.SEEK.reply(), "newGroup")),
                arguments(
                        "GroupName", without(StreamForms.DELETE_GROUP.request().names(), "queue")),
                arguments("Send", readBy(SendOperations::message)),
                arguments("Publish", without(readBy(TopicOperations::publication), "topic")),
                arguments(
                        "Invalidate",
                        without(
                                EntryForms.INVALIDATE.request().names(),
                                "region",
                                "headers",
                                "correlationId")),
                arguments("Explanation", RouteForms.EXPLAIN.reply().names()),
                arguments("Receiver", Form.of(Explanation.Receiver.class).names()),
                arguments("Exclusion", Form.of(Explanation.Exclusion.class).names()),
                arguments("FederationPlan", FederationForms.PLAN.reply().names()),
                arguments("Edge", FederationForms.EDGE.names()),
                arguments("Route", Form.of(FederationPlan.Route.class).names()),
                arguments("ReplicaGroup", with(ReplicaForms.GROUP, "lag")),
                arguments("Lock", with(LockForms.INFO, "may")),
                arguments(
                        "Acquisition",
                        without(
                                LockForms.ACQUIRE.request().names(),
                                "lock",
                                "detached",
                                "requestId")),
                arguments("Grant", without(LockForms.ACQUIRE.reply().names(), "holder")),
                arguments("Lease", LockForms.RENEW.request().names()),
                arguments("Counter", CounterForms.INFO.names()),
                arguments("Addition", without(CounterForms.ADD.request().names(), "counter")),
                arguments("ScheduleDefinition", without(ScheduleForms.SPEC.names(), "schedule")),
                arguments("Schedule", with(ScheduleForms.INFO, "bytes", "may")),
                arguments("Workflow", with(WorkflowForms.INFO, "cause")),
                arguments("WorkflowGraph", with(WorkflowForms.REPORT, "carried", "stages", "may")),
                arguments("WorkflowStages", WorkflowForms.STAGES_FORM.names()),
                arguments("WorkflowStage", Form.of(WorkflowStages.Summary.class).names()),
                arguments("WorkflowChild", Form.of(WorkflowStages.Child.class).names()),
                arguments("Step", Form.of(WorkflowStatus.Step.class).names()),
                arguments("StepCall", Form.of(WorkflowStatus.Call.class).names()),
                arguments("Registry", ClusterForms.REGISTRY.reply().names()),
                arguments("RegistryNode", Form.of(RegistryStatus.Node.class).names()),
                arguments("PairNode", Form.of(PairNode.class).names()),
                arguments("Forgotten", ClusterForms.FORGET.reply().names()),
                arguments("Recovery", ClusterForms.RECOVER.reply().names()),
                arguments("LostRegistry", Form.of(Recovered.Registry.class).names()),
                arguments("LostGroup", Form.of(Recovered.Group.class).names()),
                arguments("EndedSessions", SessionForms.END.reply().names()),
                arguments("Transaction", with(TransactionForms.UNDECIDED, "node")),
                arguments("Event", with(MonitorForms.EVENT, "position")),
                arguments("SystemHealth", Form.of(HealthReport.SystemHealth.class).names()),
                arguments("NodeHealth", HealthResource.NodeHealth.FORM.names()),
                arguments("Alert", EventResource.ALERT.names()),
                arguments("Pair", EventResource.PAIR.names()),
                arguments("Setting", NodeResource.SETTING.names()),
                arguments("Invalidation", RegionResource.InvalidationView.FORM.names()),
                arguments("Curves", Curves.FORM.names()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("schemas")
    void aSchemaHasTheFieldsOfItsForm(String schema, List<String> fields) throws IOException {
        assertThat(properties(document().object("components").object("schemas").object(schema)))
                .containsExactlyInAnyOrderElementsOf(fields);
    }

    static Stream<Arguments> bodies() {
        return Stream.of(
                arguments("/replicas/place", ReplicaForms.PLACE),
                arguments("/replicas/replace", ReplicaForms.REPLACE),
                arguments("/replicas/rebalance", ReplicaForms.REBALANCE),
                arguments("/cluster/recover", ClusterForms.RECOVER));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("bodies")
    void aBodyHasTheFieldsOfItsRequest(String path, Operation<?, ?> operation) throws IOException {
        Fields body = document().object("paths").object(path).object("post").object("requestBody");
        assertThat(properties(body.object("content").object(Payload.JSON).object("schema")))
                .containsExactlyInAnyOrderElementsOf(operation.request().names());
    }

    private static Fields document() throws IOException {
        try (InputStream text = Administration.class.getResourceAsStream("openapi.json")) {
            return Fields.of(Json.parse(text.readAllBytes()));
        }
    }

    private static Set<String> properties(Fields schema) {
        return schema.object("properties").texts().keySet();
    }

    private static List<String> with(Form<?> form, String... names) {
        return Stream.concat(form.names().stream(), Stream.of(names)).toList();
    }

    private static List<String> without(List<String> names, String... others) {
        return names.stream().filter(name -> !List.of(others).contains(name)).toList();
    }

    /** Returns the fields for which a reader without a form looks. */
    private static List<String> readBy(Consumer<Fields> reader) {
        Set<String> names = new HashSet<>();
        reader.accept(
                Fields.request(
                        new AbstractMap<String, Object>() {
                            @Override
                            public Object get(Object name) {
                                names.add((String) name);
                                return name.equals("topic") ? "t" : null;
                            }

                            @Override
                            public Set<Map.Entry<String, Object>> entrySet() {
                                return Set.of();
                            }
                        }));
        return List.copyOf(names);
    }
}
