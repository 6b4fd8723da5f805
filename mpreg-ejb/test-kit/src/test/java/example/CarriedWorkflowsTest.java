package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.carrier.MpregCarrier;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.MpregServices;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.Stage;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.test.ClusterNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A workflow keeps the carried values of its start. */
class CarriedWorkflowsTest extends TenantFixture {

    private static final Signal<String> GO = Signal.of("go", String.class);

    @MpregService("shop")
    public interface Shop {
        String make(String what);

        void unmake(String what);

        Stage plan(String signal);
    }

    @ApplicationScoped
    @MpregProvider
    static class Worker implements Shop {
        @Inject MpregClient mpreg;
        @Inject Tenant tenant;
        @Inject @MpregService Shop shop;

        @Override
        public String make(String what) {
            tenant.note(what);
            if (what.equals("refuse")) {
                throw new MpregRefusalException("Declined", what);
            }
            return what;
        }

        @Override
        public void unmake(String what) {
            tenant.note("undo " + what);
        }

        @Override
        public Stage plan(String signal) {
            tenant.note("plan");
            Flow next = mpreg.workflows().next();
            Flow child = mpreg.workflows().define("line", "child");
            child.call(shop::make, "child").undo(shop::unmake);
            next.child(child);
            next.call(shop::make, "refuse");
            return next.last();
        }
    }

    @ApplicationScoped
    static class Ends {
        @Inject Tenant tenant;

        @MpregConsumer(queue = "ends")
        void ended(RpcResult result) {
            tenant.note("end " + result.state());
        }
    }

    private static Flow waiting(MpregClient mpreg, String id) {
        Shop shop = MpregServices.proxy(mpreg, Shop.class);
        Flow flow = mpreg.workflows().define("order", id);
        flow.call(shop::make, "first").undo(shop::unmake);
        flow.then(shop::plan, flow.await(GO, Duration.ofDays(1)));
        return flow;
    }

    private List<String> ids(MpregClient mpreg, Map<String, String> values) {
        return mpreg.workflows().find(WorkflowQuery.all(), values).page().workflows().stream()
                .map(WorkflowInfo::requestId)
                .toList();
    }

    private void restartAll() {
        cluster.nodes().forEach(ClusterNode::kill);
        cluster.nodes().forEach(ClusterNode::restart);
        pass(30);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void stepsStagesChildrenUndosAndTheEndHaveThemAfterARestartWhoeverSignals(int nodes) {
        start(nodes, RequiredTenant.class, OrderNumber.class, Worker.class, Ends.class);
        ORDER.set("7");
        as("acme", mpreg -> waiting(mpreg, "o").onEnd(EndTarget.queue("ends")).start());
        restartAll();

        ORDER.set("8");
        as("globex", mpreg -> mpreg.workflows().signal("o", GO, "now"));
        pass(10);

        assertThat(SEEN)
                .map(line -> line.replace(" as acme for 7", ""))
                .containsExactly(
                        "first",
                        "plan",
                        "child",
                        "refuse",
                        "undo child",
                        "undo first",
                        "end COMPENSATED");
    }

    @Test
    void aSignalAndACancellationNeedNoValue() {
        start(1, RequiredTenant.class, Worker.class, CarriedMessagesTest.Transactions.class);
        as("acme", mpreg -> List.of("a", "b").forEach(id -> waiting(mpreg, id).start()));
        MpregClient mpreg = desk().withoutRequest();

        cluster.beans(CarriedMessagesTest.Transactions.class)
                .getFirst()
                .run(
                        () -> {
                            mpreg.workflows().signal("a", GO, "now");
                            mpreg.rpc().cancel("b");
                        });
        pass(10);

        assertThat(SEEN).contains("plan as acme");
        assertThat(mpreg.rpc().status("b").orElseThrow().state())
                .isEqualTo(WorkflowState.CANCELLED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theEndKeepsTheTraceAndTheValuesButBeginsNoHop(boolean byTopic) {
        start(1, Worker.class);
        outsider().queues().create(QueueSpec.named("ends"));
        outsider().queues().bind(QueueBinding.of("ends", "ended"));
        String trace = "0af7651916cd43dd8448eb211c80319c";

        outsider()
                .rpc()
                .submit(
                        RpcRequest.of(Command.of("only", "shop.make", "x"))
                                .headers(
                                        ACME.with(Headers.CHAIN, "some")
                                                .with("tracestate", "a=b")
                                                .with(
                                                        Headers.TRACE_PARENT,
                                                        "00-" + trace + "-b7ad6b7169203331-01"))
                                .onEnd(
                                        byTopic
                                                ? EndTarget.topic("ended")
                                                : EndTarget.queue("ends")));
        pass(2);

        Headers headers = outsider().queues().browse("ends", 1).getFirst().headers();
        assertThat(headers.carried()).isEqualTo(Map.of("tenant", "acme"));
        assertThat(headers.get(Headers.TRACE_PARENT).orElseThrow()).contains(trace);
        assertThat(headers.values()).containsEntry("tracestate", "a=b");
        assertThat(headers.get(Headers.CHAIN)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "auto"})
    void openAndEndedWorkflowsAreFoundByTheirValuesAtEveryNodeAfterARestart(String replicas) {
        keys.put("mpreg.queue.replicas", replicas);
        start(3, RequiredTenant.class, OrderNumber.class, Worker.class);
        for (String id : List.of("acme/1", "acme/2", "acme-2/1", "cme/1")) {
            ORDER.set(id.split("/", -1)[1]);
            as(id.split("/", -1)[0], mpreg -> waiting(mpreg, id).start());
        }
        outsider().rpc().cancel("acme/1");
        pass(2);
        restartAll();

        for (ClusterNode node : cluster.nodes()) {
            MpregClient mpreg = node.bean(Desk.class).withoutRequest();
            assertThat(ids(mpreg, Map.of("tenant", "acme"))).containsExactly("acme/2", "acme/1");
            assertThat(ids(mpreg, Map.of("tenant", "acme", "order", "1")))
                    .containsExactly("acme/1");
            assertThat(ids(mpreg, Map.of("order", "acme"))).isEmpty();
            assertThat(ids(mpreg, Map.of())).hasSize(4);
            assertThat(
                            mpreg.workflows()
                                    .find(WorkflowQuery.all().limit(1), Map.of("tenant", "acme"))
                                    .page()
                                    .counts())
                    .isEqualTo(Map.of(WorkflowState.WAITING, 1L, WorkflowState.CANCELLED, 1L));
        }
    }

    @Test
    void anotherTenantsStartOfTheSameIdIsAConflictButAnotherOptionalValueIsARepetition() {
        start(1, RequiredTenant.class, OrderNumber.class, Worker.class);
        ORDER.set("first try");
        as("acme", mpreg -> waiting(mpreg, "o").start());
        ORDER.set("second try");
        as("acme", mpreg -> waiting(mpreg, "o").start());

        assertThatThrownBy(() -> as("globex", mpreg -> waiting(mpreg, "o").start()))
                .hasMessageContaining("'o'")
                .hasFieldOrPropertyWithValue("code", ErrorCode.CONFLICT);
        assertThat(SEEN).containsExactly("first as acme for first try");
    }

    @Test
    void anOlderWorkflowWithoutTheRequiredValueWaitsUntilTheCarrierSuppliesIt() {
        start(1, OptionalTenant.class, Worker.class);
        as(null, mpreg -> waiting(mpreg, "o").start());
        ClusterNode node = cluster.nodes().getFirst();
        node.restartWith(withDesk(RequiredTenant.class, Worker.class));
        pass(30);

        outsider().workflows().signal("o", GO, "now");
        pass(120);

        assertThat(SEEN).containsExactly("first as nobody");
        assertThat(outsider().rpc().report("o").orElseThrow().trouble().orElseThrow())
                .contains("the carried value 'tenant' is missing");

        node.restartWith(withDesk(FirstTenant.class, Worker.class));
        pass(90);
        assertThat(SEEN).contains("plan as first", "child as first", "undo first as first");
    }

    @ApplicationScoped
    @MpregCarrier(value = "tenant", required = true)
    static class FirstTenant extends OfTenant {
        @Override
        public Optional<String> ifMissing(Headers headers) {
            return Optional.of("first");
        }
    }
}
