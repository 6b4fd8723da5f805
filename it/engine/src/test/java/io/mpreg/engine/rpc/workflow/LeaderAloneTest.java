package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.engine.rpc.spi.RequestMoves;
import io.mpreg.engine.rpc.spi.SessionRpc;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations on replicated workflows ask only their leader, unless a single store may have any. */
@Tag("slow")
class LeaderAloneTest extends ClusterFixture {
    private static final String REPLICAS = "mpreg.queue.replicas";
    private static final String EVENTS = "mpreg.durable.node.awaited-events";
    private static final Command PAID = echo("paid", Ref.signal("paid"));
    private static final Command CHARGE = Command.of("charge", "charge");

    /** The names by which questions about workflows appear in frames. */
    private static final Pattern QUESTIONS =
            Pattern.compile(
                    "STORED|STATUS|RESULT|WATCH|RETRY|LIST|CANCEL(?!LED)|(EARLIER|KEPT)_SIGNAL");

    private final List<String> charged = new ArrayList<>();
    private String leader = "";
    private String follower = "";

    private void form(String setUp) {
        edition = "0.5";
        lab = new RegistrySteps(1, REPLICAS, "auto");
        lab.clockOffset("b", Duration.ZERO);
        if (setUp.equals("pair")) {
            lab.formPair();
        } else {
            lab.form("a", "b", "c");
        }
        createReplicatedStore();
    }

    private void createReplicatedStore() {
        submit("b", "first", echo("one", 1));
        lab.pass(5_000);
        leader = lab.running().stream().filter(this::leads).findFirst().orElseThrow();
        follower = lab.running().stream().filter(node -> !leads(node)).findFirst().orElseThrow();
    }

    private boolean leads(String node) {
        return lab.node(node).queues().leaders().term(RequestMoves.REPLICATED_QUEUE).isPresent();
    }

    /** Returns the third node, or the leader of a pair. */
    private String asker() {
        return lab.running().stream()
                .filter(node -> !node.equals(leader) && !node.equals(follower))
                .findFirst()
                .orElse(leader);
    }

    /** Returns an answer that takes far less time than a question to a silent member. */
    private <T> T atOnce(CompletionStage<T> stage) {
        CompletableFuture<T> answer = stage.toCompletableFuture();
        lab.pass(200);
        assertThat(answer).isDone();
        return answer.join();
    }

    private static RpcRequest request(String id, Command... steps) {
        return RpcRequest.inOrder(steps).requestId(id);
    }

    private static CompletableFuture<Boolean> pay(SessionRpc rpc, String id) {
        return rpc.signalAsync(id, "paid", 1, Optional.empty());
    }

    private WorkflowState state(String node, String id) {
        return atOnce(rpc(node).statusAsync(id)).orElseThrow().state();
    }

    private WorkflowPage list(String node) {
        return lab.blocking(() -> rpc(node).workflows(WorkflowQuery.all()));
    }

    /** Collects the questions about workflows that are sent to the follower from now on. */
    private Set<String> questionsToFollower() {
        Set<String> seen = new TreeSet<>();
        lab.network()
                .intercept(
                        (from, to, batch) -> {
                            if (to.equals(follower)) {
                                QUESTIONS
                                        .matcher(new String(batch, StandardCharsets.ISO_8859_1))
                                        .results()
                                        .forEach(found -> seen.add(found.group()));
                            }
                            return batch;
                        });
        return seen;
    }

    private void provideCharge(String node) {
        rpc(node).register(FunctionSpec.named("charge"), call -> charged.add(call.requestId()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"three", "pair"})
    void noOperationAsksAFollower(String setUp) {
        form(setUp);
        SessionRpc rpc = rpc(asker());
        Set<String> asked = questionsToFollower();

        atOnce(pay(rpc, "early"));
        atOnce(rpc.submitAsync(request("early", PAID)));
        atOnce(rpc.submitAsync(request("w", PAID)));
        atOnce(rpc.submitAsync(request("next", Command.of("end", WorkflowFunctions.AWAIT, "w"))));
        atOnce(rpc.retryAsync("w"));
        atOnce(pay(rpc, "w"));
        atOnce(rpc.submitAsync(request("dropped", PAID)));
        atOnce(rpc.cancelAsync("dropped"));
        atOnce(rpc.submitAsync(request("late", echo("paid", paidWithin(1)))));
        lab.pass(2_000);

        assertThat(lab.blocking(() -> rpc.result("w"))).isPresent();
        assertThat(state(asker(), "next")).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(list(asker()).workflows())
                .extracting(WorkflowInfo::state)
                .allMatch(WorkflowState::isFinal);
        assertThat(asked).isEmpty();
    }

    private static Object paidWithin(int seconds) {
        return Ref.signal("paid").within(Duration.ofSeconds(seconds));
    }

    @Test
    void aSilentFollowerDelaysNoStartSignalOrCancellation() {
        form("three");
        SessionRpc rpc = rpc(asker());
        lab.network().pause(follower);

        atOnce(rpc.submitAsync(request("w", PAID)));
        assertThat(atOnce(pay(rpc, "w"))).isTrue();
        assertThat(atOnce(pay(rpc, "later"))).isFalse();
        atOnce(rpc.submitAsync(request("dropped", PAID)));
        assertThat(atOnce(rpc.cancelAsync("dropped"))).isTrue();
        atOnce(rpc.submitAsync(WorkflowFunctions.cancellation("early")));
        atOnce(rpc.submitAsync(request("early", PAID)));
        RpcResult result =
                atOnce(
                        rpc.executeAsync(
                                request("now", echo("one", 1)).delivery(Guarantee.AT_LEAST_ONCE)));

        assertThat(result.succeeded()).isTrue();
        assertThat(state(asker(), "early")).isEqualTo(WorkflowState.CANCELLED);
    }

    /* The leader of a pair cannot write until it has taken over, but its lease lets it read. */
    @ParameterizedTest
    @ValueSource(strings = {"three", "pair"})
    void aSilentFollowerDelaysNoQuestion(String setUp) {
        form(setUp);
        SessionRpc rpc = rpc(asker());
        lab.network().pause(follower);

        assertThat(state(asker(), "first")).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(atOnce(rpc.statusAsync("unknown"))).isEmpty();
        assertThat(atOnce(rpc.retryAsync("unknown"))).isFalse();
        assertThat(list(asker()).missing()).isEmpty();
    }

    @Test
    void aSilentFollowerDelaysNoTimeOut() {
        form("three");
        submit(asker(), "signal", echo("paid", paidWithin(10)));
        submit(asker(), "event", echo("paid", Ref.event("paid").within(Duration.ofSeconds(10))));
        lab.pass(9_500);
        // The queue of the awaited events has a leader of its own.
        String ofEvents = lab.node(leader).queues().leaders().leader(EVENTS).orElseThrow().node();
        lab.network().pause(ofEvents.equals(follower) ? asker() : follower);

        lab.pass(1_000);

        assertThat(state(leader, "signal")).isEqualTo(WorkflowState.FAILED);
        assertThat(state(leader, "event")).isEqualTo(WorkflowState.FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"three", "pair"})
    void anAbsentNodeLeavesNoIdInDoubtAndNoListIncomplete(String setUp) {
        form(setUp);
        String asker = asker();
        String generated =
                lab.await(rpc(follower).executeAsync(RpcRequest.of(echo("one", 1)))).requestId();
        submit(follower, "w", echo("paid", paidWithin(20)));
        lab.cutPower(follower);
        lab.pass(21_000);

        for (String id : List.of("unknown", generated)) {
            assertThat(atOnce(rpc(asker).statusAsync(id))).isEmpty();
            assertThat(atOnce(rpc(asker).cancelAsync(id))).isFalse();
        }
        assertThat(state(asker, "w")).isEqualTo(WorkflowState.FAILED);
        assertThat(list(asker).missing()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"three", "pair"})
    void aDeposedLeaderCallsNoWorkflowUnknown(String setUp) {
        form(setUp);
        if (setUp.equals("pair")) {
            lab.database().away(leader);
        }
        lab.network().isolate(leader);
        lab.await(rpc(follower).submitAsync(request("w", PAID)));

        assertThatThrownBy(() -> lab.await(rpc(leader).statusAsync("w")))
                .hasMessageContaining("MPREG-1503");
    }

    @Test
    void aPlainCallOfAnotherNodeCanStillBeCancelled() {
        form("three");
        List<CompletionStage<RpcResult>> calls =
                List.of("direct", "committed").stream()
                        .map(id -> request(id, Command.of("rest", "mpreg.sleep", 10_000)))
                        .map(rpc(follower)::executeAsync)
                        .toList();

        assertThat(atOnce(rpc(asker()).cancelAsync("direct"))).isTrue();
        atOnce(rpc(asker()).submitAsync(WorkflowFunctions.cancellation("committed")));

        assertThat(calls).noneMatch(call -> atOnce(call).succeeded());
    }

    @Nested
    class WhileASingleStoreMayHaveWorkflows {
        private void restart(String node, String replicas) {
            lab.configure(REPLICAS, replicas);
            lab.cutPower(node);
            lab.start(node).pass(10_000);
        }

        /** Leaves the workflow "old" in the store of a, and replicates all later ones. */
        private void changeConfiguration() {
            edition = "0.5";
            start();
            submit("a", "old", PAID, CHARGE);
            List.of("a", "b", "c").forEach(node -> restart(node, "3"));
            createReplicatedStore();
            provideCharge("b");
        }

        @Test
        void anOlderWorkflowIsFoundAndRunsOnce() {
            changeConfiguration();

            submit("b", "old", PAID, CHARGE);
            assertThat(atOnce(pay(rpc("c"), "old"))).isTrue();
            lab.pass(5_000);

            assertThat(state("b", "old")).isEqualTo(WorkflowState.SUCCEEDED);
            assertThat(charged).containsExactly("old");
            assertThat(list("c").workflows())
                    .extracting(WorkflowInfo::requestId)
                    .containsExactlyInAnyOrder("first", "old");
        }

        @Test
        void theMarkOfAnAbsentNodeCountsAfterAllOthersHaveRestarted() {
            changeConfiguration();
            lab.cutPower("a", "b", "c");
            lab.start("b", "c").pass(20_000);

            assertThatThrownBy(() -> status("old")).hasMessageContaining("may be on node 'a'");
            assertThatThrownBy(() -> submit("b", "old", PAID, CHARGE))
                    .hasMessageContaining("may be on node 'a'");
        }

        @Test
        void aWorkflowIsFoundInTheEmptyStoreToWhichItHasMoved() {
            changeConfiguration();

            lab.leave("a");

            for (String node : List.of("b", "c")) {
                assertThat(lab.await(rpc(node).statusAsync("old"))).isPresent();
            }
        }

        @Test
        void theFirstWorkflowOfANodeWithoutReplicasIsFoundBeforeItsMark() {
            form("three");
            restart(follower, "1");

            String id = lab.await(rpc(follower).submitAsync(RpcRequest.of(PAID)));

            assertThat(atOnce(rpc(asker()).statusAsync(id))).isPresent();
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void itIsNotCalledUnknownIfThatNodeCrashesBeforeItsMark(boolean othersRestart) {
            form("three");
            String asker = asker();
            restart(follower, "1");
            String id = lab.await(rpc(follower).submitAsync(RpcRequest.of(PAID)));
            lab.cutPower(follower);
            if (othersRestart) {
                lab.configure(REPLICAS, "auto");
                lab.cutPower(leader, asker);
                lab.start(leader, asker);
            }
            lab.pass(20_000);

            assertThatThrownBy(() -> lab.await(rpc(asker).statusAsync(id)))
                    .hasMessageContaining("may be on node '" + follower + "'");
        }

        /* A positive lead is that of the node with replicas. */
        @ParameterizedTest
        @CsvSource({"-500", "0", "500"})
        void anIdRunsOnceAmongNodesWithAndWithoutReplicas(int leadMs) {
            form("three");
            restart(follower, "1");
            provideCharge(leader);
            List<String> order = leadMs > 0 ? List.of(leader, follower) : List.of(follower, leader);

            CompletionStage<String> first = rpc(order.get(0)).submitAsync(request("w", CHARGE));
            lab.pass(Math.abs(leadMs));
            submit(order.get(1), "w", CHARGE);
            lab.await(first);
            lab.pass(5_000);

            assertThat(charged).containsExactly("w");
        }

        @Test
        void aStartThatWaitsForALeaderMeetsThatOfANewNodeWithoutReplicas() {
            form("three");
            String asker = asker();
            provideCharge(asker);
            lab.network().pause(leader);
            CompletionStage<String> waiting = rpc(asker).submitAsync(request("w", CHARGE));
            lab.configure(REPLICAS, "1");
            lab.launch("d");

            submit("d", "w", CHARGE);
            lab.await(waiting);
            lab.pass(10_000);

            assertThat(charged).containsExactly("w");
        }

        @Test
        void aClusterWithANodeOfTheLastReleaseSearches() {
            lab = new RegistrySteps(1, REPLICAS, "auto");
            lab.network().installRelease(ReleaseLevel.V0_5, "b");
            lab.form("a", "b", "c");
            createReplicatedStore();
            Set<String> asked = questionsToFollower();

            submit(leader, "w", PAID);

            assertThat(asked).contains("STORED");
        }

        @Test
        void theSearchEndsOnceTheWorkflowsOfAGrownClusterHaveMoved() {
            lab = new RegistrySteps(1, REPLICAS, "auto").form("a", "b");
            submit("a", "old", PAID);
            lab.launch("c");
            for (int round = 0; round < 300; round++) {
                assertThat(lab.await(rpc("b").statusAsync("old"))).isPresent();
                lab.pass(50);
            }
            createReplicatedStore();
            Set<String> asked = questionsToFollower();

            assertThat(atOnce(pay(rpc(asker()), "old"))).isTrue();

            assertThat(asked).isEmpty();
        }
    }
}
