package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.LogLines;
import io.mpreg.api.MpregClient;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.MpregServices;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.test.TestCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A deployment changes the methods that waiting workflows will call weeks later. */
@Tag("slow")
public class ChangedStepsTest {
    private static final Signal<Long> APPROVED = Signal.of("approved", Long.class);

    public record Claim(String id) {}

    public record Invoice(long row, String note) {}

    @MpregService("claims")
    public interface Claims {
        String reserve(String claim);

        void release(String reservation);

        void pay(String claim, Long cents);
    }

    @Singleton
    static class Reserve {
        @MpregFunction("claims.reserve")
        String reserve(String claim) {
            return "for " + claim;
        }
    }

    @Singleton
    static class Release {
        @MpregFunction("claims.release")
        void release(String reservation) {}
    }

    @Singleton
    static class Pay {
        @MpregFunction("claims.pay")
        void pay(String claim, long cents) {}
    }

    @Singleton
    static class ThirdParameter {
        @MpregFunction("claims.pay")
        void pay(String claim, long cents, String currency) {}
    }

    @Singleton
    static class OptionalParameter {
        @MpregFunction("claims.pay")
        void pay(String id, double cents, Optional<String> currency) {}
    }

    @Singleton
    static class OtherTypes {
        @MpregFunction("claims.pay")
        void pay(Claim claim, long cents) {}

        @MpregFunction("claims.release")
        void release(long reservation) {}
    }

    @Singleton
    static class Failing {
        @MpregFunction("claims.open")
        CompletionStage<Claim> open() {
            throw new IllegalStateException();
        }

        @MpregFunction("claims.invoice")
        Invoice invoice() {
            throw new IllegalStateException();
        }

        @MpregFunction("claims.name")
        String name() {
            throw new IllegalStateException();
        }
    }

    private TestCluster cluster;

    /** Starts a workflow at each node, with the node's number as its id. */
    private void start(int nodes, String edition, String replicas) {
        cluster =
                TestCluster.start(
                        nodes,
                        Map.of(
                                "mpreg.client.compatibility",
                                edition,
                                "mpreg.queue.replicas",
                                replicas),
                        Reserve.class,
                        Release.class,
                        Pay.class);
        for (int i = 0; i < nodes; i++) {
            MpregClient mpreg = cluster.nodes().get(i).client();
            Claims claims = MpregServices.proxy(mpreg, Claims.class);
            Flow flow = mpreg.workflows().define("settlement", String.valueOf(i));
            flow.call(claims::reserve, "claim " + i).undo(claims::release);
            flow.run(claims::pay, "claim " + i, flow.await(APPROVED, Duration.ofDays(30)));
            flow.start();
        }
        assertThat(misfits()).isEmpty();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private List<String> misfits() {
        cluster.advance(Duration.ofSeconds(25));
        return cluster.client().monitor().alerts().items().stream()
                .filter(alert -> alert.type().equals("workflow_misfit"))
                .map(Alert::message)
                .sorted()
                .toList();
    }

    private List<String> deploy(Class<?>... beans) {
        cluster.node("a").restartWith(beans);
        return misfits();
    }

    @ParameterizedTest
    @CsvSource({"0.4,''", "0.5,auto"})
    void theFirstServerReportsTheWorkflowsOfAllUntilTheyFit(String edition, String replicas) {
        start(3, edition, replicas);
        try (LogLines log = new LogLines("io.mpreg.engine")) {
            assertThat(deploy(Reserve.class, Release.class, ThirdParameter.class))
                    .singleElement()
                    .asString()
                    .contains(
                            "'settlement/pay'",
                            " is 3: ",
                            "lacks 'currency'",
                            "mpreg workflow edit");
            assertThat(log.with("does not fit the deployment is 3")).hasSize(3);
        }
        cluster.client().rpc().cancel("1");
        cluster.client().rpc().decide("2", Decision.argument("pay", 2, "EUR"));
        assertThat(misfits()).singleElement().asString().contains(" is 1: ");
        assertThat(deploy(Reserve.class, Release.class, Pay.class))
                .singleElement()
                .asString()
                .contains(" is 1: ", "has 3 arguments");

        assertThat(deploy(Reserve.class, Release.class, OptionalParameter.class)).isEmpty();
    }

    @Test
    void aRemovedFunctionCountsIfItMayStillBeCalledAndNobodyElseProvidesIt() {
        start(1, "0.5", "");
        deploy(Pay.class);
        assertThat(deploy(Pay.class))
                .singleElement()
                .asString()
                .contains("'settlement/reserve.undo'", "'claims.release' was removed or renamed");
        cluster.client().rpc().register(FunctionSpec.named("claims.release"), call -> null);
        assertThat(misfits()).isEmpty();
    }

    @Test
    void constantsAndStoredResultsMustFitTheTypes() {
        start(1, "0.5", "");
        assertThat(deploy(OtherTypes.class))
                .satisfiesExactly(
                        pay ->
                                assertThat(pay)
                                        .contains(
                                                "takes an object as 'claim', but the step has a text"),
                        release ->
                                assertThat(release)
                                        .contains("takes a whole number as 'reservation'"));
    }

    @Test
    void oneEditThatFitsTheNewMethodLetsAllOfAKindFinish() {
        start(1, "0.5", "");
        deploy(Reserve.class, Release.class, ThirdParameter.class);
        RpcClient rpc = cluster.client().rpc();

        assertThatThrownBy(() -> rpc.decide("0", Decision.arguments("pay", "c", 1)))
                .hasMessageContaining("lacks 'currency'");
        assertThatThrownBy(() -> rpc.decide("0", Decision.arguments("pay", "c", 1, "EUR", 2)))
                .hasMessageContaining("has 4 arguments");
        assertThatThrownBy(() -> rpc.decide("0", Decision.arguments("pay", "c", 1.5, "EUR")))
                .hasMessageContaining("takes a whole number as 'cents'");
        rpc.decideAll(
                WorkflowQuery.all().kind("settlement"),
                Decision.argument("pay", "currency", "EUR"));
        cluster.client().workflows().signal("0", APPROVED, 5L);

        assertThat(misfits()).isEmpty();
        assertThat(rpc.result("0").orElseThrow().succeeded()).isTrue();
    }

    @Test
    void theValueOfAVerdictMustFitTheDeclaredResult() {
        cluster = TestCluster.start(1, Map.of("mpreg.client.compatibility", "0.5"), Failing.class);
        RpcClient rpc = cluster.client().rpc();
        String id =
                rpc.submit(
                        RpcRequest.of(
                                Command.of("open", "claims.open"),
                                Command.of("name", "claims.name")));
        cluster.advance(Duration.ofSeconds(25));

        assertThatThrownBy(() -> rpc.decide(id, Decision.done("open", "c")))
                .hasMessageContaining("returns an object, but the value is a text");
        assertThatThrownBy(() -> rpc.decide(id, Decision.done("name", 17)))
                .hasMessageContaining("returns a text");
        assertThat(rpc.decide(id, Decision.done("open", new Claim("c")))).isTrue();
        assertThat(rpc.decide(id, Decision.done("name", "17"))).isTrue();
    }

    @Test
    void theValueOfAVerdictMustHaveTheFieldsOfTheDeclaredResult() {
        cluster = TestCluster.start(1, Map.of("mpreg.client.compatibility", "0.5"), Failing.class);
        RpcClient rpc = cluster.client().rpc();
        String id =
                rpc.submit(
                        RpcRequest.of(
                                Command.of("invoice", "claims.invoice"),
                                Command.of("ship", "mpreg.echo", Ref.to("invoice")),
                                Command.of("unused", "claims.invoice")));
        cluster.advance(Duration.ofSeconds(25));

        assertThatThrownBy(() -> rpc.decide(id, Decision.done("invoice", new Claim("c"))))
                .hasMessageContaining("returns the fields [note, row], but the value has 'id'");
        assertThatThrownBy(() -> rpc.decide(id, Decision.done("invoice", Map.of("row", "INV-17"))))
                .hasMessageContaining("as 'row', but the value has a text");
        assertThatThrownBy(() -> rpc.decide(id, Decision.done("invoice", Map.of("row", 1.5))))
                .hasMessageContaining(
                        "a whole number as 'row', but the value has a decimal number");
        assertThatThrownBy(() -> rpc.decide(id, Decision.done("invoice", Map.of("row", true))))
                .hasMessageContaining("as 'row', but the value has a boolean");
        assertThatThrownBy(() -> rpc.decide(id, Decision.done("invoice", Map.of("note", "late"))))
                .hasMessageContaining("the value lacks 'row'");
        assertThatThrownBy(() -> rpc.decide(id, Decision.done("invoice", null)))
                .hasMessageContaining("step 'ship' uses the value");
        assertThat(rpc.decide(id, Decision.done("invoice", Map.of("row", 17)))).isTrue();
        assertThat(rpc.decide(id, Decision.done("unused", null))).isTrue();
    }

    @Test
    void anApplicationThatIsAwayRaisesNoAlert() {
        start(1, "0.5", "");
        assertThat(deploy()).isEmpty();
        assertThat(cluster.client().rpc().functions("claims.*")).isEmpty();
    }

    @Test
    void anInstanceThatKeepsAFunctionEndsTheAlertAfterAnHour() {
        start(3, "0.5", "");
        assertThat(deploy(Release.class)).hasSize(1);
        cluster.skip(Duration.ofHours(1));
        cluster.advance(Duration.ofSeconds(30));
        assertThat(misfits()).isEmpty();
        cluster.node("b").restartWith(Release.class);
        cluster.node("c").restartWith(Release.class);
        assertThat(misfits()).singleElement().asString().contains(" is 3: ");
    }

    @Test
    void aMalformedListOfFunctionsIsRefused() {
        start(1, "0.5", "");
        ApplicationDeclarer node = (ApplicationDeclarer) cluster.client().schedules();
        for (String json :
                List.of(
                        "{",
                        "[]",
                        "{\"signatures\":[null]}",
                        "{\"signatures\":[{\"version\":\"x\"}]}")) {
            assertThatThrownBy(() -> node.declare("shop", List.of(), List.of("functions " + json)))
                    .hasMessageStartingWith("definitions: ");
        }
    }
}
