package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.spi.SavedRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts, crashes and late values of steps whose workflows and providers are on different nodes.
 */
@Tag("slow")
class StepsInAClusterTest extends ClusterFixture {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final Command RESERVE = echo("reserve", 1).compensate("mpreg.echo", 1);
    private static final Command PAY = Command.of("pay", "pay");

    /** The node of each try. */
    private final List<String> tries = new ArrayList<>();

    private final List<CompletableFuture<String>> answers = new ArrayList<>();
    private final CompletableFuture<String> slow = new CompletableFuture<>();

    private void provide(String node) {
        rpc(node)
                .register(
                        FunctionSpec.named("pay"),
                        call -> {
                            tries.add(node);
                            return slow;
                        });
    }

    private void submitIn(String edition, String id, Command... steps) {
        ClientContext starter =
                new ClientContext(
                        Caller.local("test"),
                        Codecs.inEdition(
                                new ApplicationCodec.Unbound(Codecs.plain()), Edition.of(edition)),
                        lab.node("a").gate(),
                        lab.platform("a").workers());
        lab.pass(300);
        lab.await(
                lab.node("a")
                        .rpc()
                        .client(starter)
                        .submitAsync(RpcRequest.inOrder(steps).requestId(id)));
        lab.pass(300);
    }

    @ParameterizedTest
    @CsvSource({
        "0.4,auto,a b c,true,8",
        "0.5,auto,a b c,true,6",
        "0.5,1,b,true,5",
        "0.5,auto,a b c,false,8",
        "0.5,1,b,false,8"
    })
    void fiveCrashesHoldAStepAndOrderlyStopsDoNot(
            String edition, String replicas, String providers, boolean crashes, int expected) {
        start("mpreg.queue.replicas", replicas);
        List.of(providers.split(" ")).forEach(this::provide);
        submitIn(edition, "w", RESERVE, PAY.timeout(Duration.ofHours(1)));

        for (int ended = 0; ended < Math.min(7, tries.size()); ended++) {
            String node = tries.get(ended);
            if (crashes) {
                lab.cutPower(node);
            } else {
                lab.leave(node);
            }
            lab.pass(10_000);
            lab.start(node);
            provide(node);
            for (int i = 0; i < 70 && tries.size() == ended + 1; i++) {
                lab.pass(1_000);
            }
        }

        assertThat(tries).hasSize(expected);
        if (expected < 8) {
            assertThat(alerts()).contains("workflow_stuck");
        }
    }

    @ParameterizedTest
    @CsvSource({"auto,a b c", "1,b"})
    void aServerThatIsOnlyCutOffHasNotCrashed(String replicas, String providers) {
        start("mpreg.queue.replicas", replicas);
        List.of(providers.split(" ")).forEach(this::provideAnew);
        submitIn("0.5", "w", PAY.timeout(Duration.ofHours(1)));
        assertTriesGoOn(
                node -> {
                    lab.network().isolate(node);
                    lab.pass(15_000);
                    lab.network().heal();
                });
    }

    @Test
    void theDeathOfTheOwnerIsNoCrashOfAStepThatRunsElsewhere() {
        start();
        provideAnew("b");
        submitIn("0.5", "w", PAY.timeout(Duration.ofHours(1)));
        assertTriesGoOn(
                node -> {
                    lab.cutPower("a");
                    lab.start("a");
                    lab.pass(5_000);
                });
    }

    /** Provides a function whose tries run until the test ends them. */
    private void provideAnew(String node) {
        rpc(node)
                .register(
                        FunctionSpec.named("pay"),
                        call -> {
                            tries.add(node);
                            answers.add(new CompletableFuture<>());
                            return answers.get(answers.size() - 1);
                        });
    }

    private void assertTriesGoOn(Consumer<String> faultAtNode) {
        for (int ended = 0; ended < Math.min(7, tries.size()); ended++) {
            faultAtNode.accept(tries.get(ended));
            answers.get(ended).completeExceptionally(new IllegalStateException("too late"));
            for (int i = 0; i < 70 && tries.size() == ended + 1; i++) {
                lab.pass(1_000);
            }
        }
        assertThat(tries).hasSize(8);
    }

    private List<String> alerts() {
        return NODES.stream()
                .flatMap(node -> lab.application(node).monitor().alerts().items().stream())
                .map(alert -> alert.type())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.5"})
    void theLateValueOfAnotherNodeCounts(String edition) {
        start();
        provide("b");
        submitIn(edition, "w", RESERVE, PAY);
        provide("a");
        lab.pass(45_000);
        assertThat(status("w").step("pay").call().tries()).hasSize(1);
        slow.complete("paid");
        lab.pass(30_000);

        assertThat(steps("w")).containsExactly("1", "\"paid\"");
        assertThat(tries).containsExactly("b");
    }

    @Test
    void aStepThatStaysUnknownHasAnAlert() {
        start();
        provide("b");
        submitIn("0.4", "w", RESERVE, PAY.timeout(Duration.ofSeconds(1)));
        lab.pass(30_000);

        assertThat(status("w").state()).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(alerts()).contains("step_unknown");
    }

    @Test
    void aRestoredStepIsInDoubtAlsoAfterARestart() {
        start();
        submitIn("0.5", "w", RESERVE, PAY.delay(Duration.ofSeconds(1)));
        SavedRequest saved = saved();
        lab.close();
        start();
        lab.pass(10_000);
        lab.await(lab.node("a").rpc().backups().restore(saved));
        lab.pass(300);
        lab.cutPower("a");
        lab.start("a");

        assertThat(status("w").step("pay").call().inDoubt()).isTrue();
    }

    private SavedRequest saved() {
        return lab.await(
                        lab.node("a")
                                .rpc()
                                .backups()
                                .readers(Set.of("a"))
                                .get(0)
                                .apply(new SavedRequest.Query(Caller.NODE, "")))
                .requests()
                .get(0);
    }

    @Test
    void aWorkflowInTheFormatOf040StoresItsLaterStarts() {
        start();
        String stored =
                """
                {"commands":[{"name":"pay","function":"pay"}],"requestId":"w","correlationId":"w","digest":"d",
                "since":%d,"caller":{"application":"test","principal":"","roles":[],"origin":"LOCAL"}}\
                """
                        .formatted(lab.platform("a").clock().millis());
        SavedRequest old =
                new SavedRequest("w", false, List.of(SavedRequest.Part.of(Payload.json(stored))));
        lab.await(lab.node("a").rpc().backups().restore(old));
        lab.pass(1_000);

        provide("a");
        lab.pass(5_000);

        assertThat(tries).containsExactly("a");
        assertThat(saved().records().stream().skip(1))
                .anyMatch(part -> FactRecord.decode(part.payload()).fact() instanceof Fact.Start);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void aCancelledSagaAwaitsASlowStepUnlessTheNodeSaysOtherwise(String awaits, boolean undone) {
        start("mpreg.rpc.await-late-values", awaits);
        provide("b");
        submitIn("0.4", "w", RESERVE, PAY);

        lab.blocking(() -> rpc("a").cancel("w"));
        lab.pass(2_000);

        assertThat(status("w").state().isFinal()).isEqualTo(undone);
        assertThat(status("w").step("pay").call().inDoubt()).isTrue();
    }
}
