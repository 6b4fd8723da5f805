package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each node shows and steers the workflows of the whole cluster. */
@Tag("slow")
class RemoteWorkflowsTest {

    private static final RpcRequest PAUSING =
            RpcRequest.of(
                    Command.of("x", "mpreg.fail", "no")
                            .retry(Retry.attempts(9).backoff(Duration.ofDays(1))));

    private static List<String> ids(WorkflowPage page) {
        return page.workflows().stream().map(WorkflowInfo::requestId).toList();
    }

    /** The rules that hold wherever requests are stored. */
    abstract static class AnyStore extends ClusterFixture {

        String submit(String node, RpcRequest request) {
            String id = nodes.await(rpc(node, "ann").submitAsync(request));
            pass(100);
            return id;
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void anotherNodeShowsRetriesAndSkipsForTheOwnerAlone(boolean chosen) {
            String id = submit("b", chosen ? PAUSING.requestId("mine") : PAUSING);
            RpcClient ann = rpc("c", "ann");
            RpcClient bob = rpc("c", "bob");

            assertThatThrownBy(() -> bob.status(id)).isInstanceOf(MpregAccessException.class);
            assertThatThrownBy(() -> bob.retry(id)).isInstanceOf(MpregAccessException.class);
            assertThatThrownBy(() -> bob.skip(id, "x")).isInstanceOf(MpregAccessException.class);
            assertThat(bob.workflows(WorkflowQuery.all()).workflows()).isEmpty();

            assertThat(ann.result(id)).isEmpty();
            assertThat(ann.retry(id)).isTrue();
            pass(100);
            assertThat(ann.status(id).orElseThrow().step("x").call().failures()).isEqualTo(2);
            assertThat(ann.skip(id, "x")).isTrue();
            pass(100);
            assertThat(ann.result(id).orElseThrow().succeeded()).isTrue();
            assertThat(ann.status(id).orElseThrow().state()).isEqualTo(WorkflowState.SUCCEEDED);
            assertThat(ann.retry(id)).isFalse();
            assertThat(ann.status("none")).isEmpty();
        }

        @Test
        void pagesHaveEachRequestOnceAndTheNewestFirst() {
            List<String> submitted = new ArrayList<>();
            for (String node : List.of("a", "a", "a", "b", "c", "b", "c", "c")) {
                submitted.add(0, submit(node, PAUSING));
            }
            String ended = submit("a", RpcRequest.of(Command.of("x", "mpreg.echo", 1)));

            for (int limit : List.of(1, 3, 4, 8)) {
                WorkflowQuery query = WorkflowQuery.all().state(WorkflowState.WAITING).limit(limit);
                WorkflowPage page = rpc("b").workflows(query);
                List<String> listed = new ArrayList<>(ids(page));
                while (page.next().isPresent()) {
                    assertThat(page.workflows()).hasSize(limit);
                    page = rpc("c").workflows(query.after(page.next().get()));
                    listed.addAll(ids(page));
                }
                assertThat(listed).isEqualTo(submitted);
                assertThat(page.counts())
                        .containsEntry(WorkflowState.WAITING, 8L)
                        .containsEntry(WorkflowState.SUCCEEDED, 1L);
                assertThat(page.missing()).isEmpty();
            }
            assertThat(ids(rpc("c").workflows(WorkflowQuery.all().limit(1))))
                    .containsExactly(ended);
            assertThatThrownBy(() -> rpc("a").workflows(WorkflowQuery.all().after("nonsense")))
                    .hasMessageStartingWith("cursor");
        }
    }

    @Nested
    class InOwnStores extends AnyStore {

        @ParameterizedTest
        @ValueSource(strings = {"paused", "killed"})
        void aNodeThatCannotKnowRefusesAndAListNamesTheGap(String fate) {
            String generated = submit("a", PAUSING);
            submit("a", PAUSING.requestId("mine"));
            String other = submit("b", PAUSING);
            if (fate.equals("paused")) {
                nodes.network().pause("a");
            } else {
                nodes.kill("a");
            }
            pass(fate.equals("paused") ? 0 : 5000);
            RpcClient rpc = rpc("c");

            WorkflowPage page = rpc.workflows(WorkflowQuery.all());
            assertThat(ids(page)).containsExactly(other);
            assertThat(page.missing()).containsExactly("a");
            for (String id : List.of(generated, "mine")) {
                for (Runnable question :
                        List.<Runnable>of(
                                () -> rpc.status(id),
                                () -> rpc.result(id),
                                () -> rpc.retry(id),
                                () -> rpc.skip(id, "x"))) {
                    assertThatThrownBy(question::run)
                            .isInstanceOf(MpregUnavailableException.class)
                            .hasMessageContaining("node 'a'");
                }
            }
            assertThat(rpc.status(other)).isPresent();
        }

        @Test
        void theRequestsOfAStoppedNodeAreFoundOnTheOthers() {
            List<String> moved =
                    List.of(submit("a", PAUSING), submit("a", PAUSING.requestId("mine")));
            nodes.stop("a");
            pass(5_000);

            assertThat(ids(rpc("c").workflows(WorkflowQuery.all())))
                    .containsExactlyInAnyOrderElementsOf(moved);
            assertThat(moved).allMatch(id -> rpc("c").status(id).isPresent());
        }

        @Test
        void aNodeThatIsCutOffStillListsItsOwnRequests() {
            String own = submit("a", PAUSING);
            String other = submit("b", PAUSING);
            nodes.network().isolate("a");
            pass(10_000);

            WorkflowPage page = rpc("a").workflows(WorkflowQuery.all());
            assertThat(ids(page)).containsExactly(own);
            assertThat(page.missing()).contains("b", "c");
            assertThatThrownBy(() -> rpc("a").status(other))
                    .isInstanceOf(MpregUnavailableException.class);
        }

        @Test
        void anEndedRequestIsKnownWhileAnotherNodeIsAway() {
            String id =
                    submit("b", RpcRequest.of(Command.of("x", "mpreg.echo", 1)).requestId("mine"));
            nodes.kill("a");
            pass(5000);

            for (String node : List.of("b", "c")) {
                assertThat(rpc(node).retry(id)).isFalse();
                assertThat(rpc(node).cancel(id)).isFalse();
                assertThat(rpc(node).skip(id, "x")).isFalse();
            }
        }
    }

    @Nested
    class Replicated extends AnyStore {

        Replicated() {
            keys.put("mpreg.queue.replicas", "3");
        }

        @Test
        void aGeneratedIdIsFoundWithoutTheOtherNodes() {
            String id = submit("a", PAUSING);
            String keeper = rpc("a").status(id).orElseThrow().info().node();
            nodes.network().pause(keeper.equals("c") ? "b" : "c");
            var silence = new AtomicBoolean();
            nodes.network().time().schedule(Duration.ofSeconds(2), () -> silence.set(true));

            assertThat(rpc("a").status(id)).isPresent();
            assertThat(silence).as("waited for the silent node").isFalse();
        }

        @Test
        void theNextKeeperAnswersForTheLostOne() {
            String id = submit("a", PAUSING);
            String keeper = rpc("a").status(id).orElseThrow().info().node();
            RpcClient survivor = rpc(keeper.equals("c") ? "b" : "c");
            nodes.kill(keeper);

            assertThat(survivor.status(id).orElseThrow().info().node()).isNotEqualTo(keeper);
            assertThat(ids(survivor.workflows(WorkflowQuery.all()))).containsExactly(id);
            assertThat(survivor.skip(id, "x")).isTrue();
        }

        @Test
        void aQueueWithoutAMajorityIsMissing() {
            String id = submit("a", PAUSING);
            nodes.kill("b");
            nodes.kill("c");
            pass(10_000);

            WorkflowPage page = rpc("a").workflows(WorkflowQuery.all());
            assertThat(page.workflows()).isEmpty();
            assertThat(page.missing()).containsExactly("b", "c", "mpreg.rpc.replicated.calls");
            assertThatThrownBy(() -> rpc("a").status(id))
                    .isInstanceOf(MpregUnavailableException.class);
        }
    }
}
