package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program of 0.4.0 finds the waiting calls by topic among the workflows. */
@Tag("slow")
class ListedTopicCallsTest extends ClusterFixture {
    private static final String KEY = "mpreg.rpc.list-topic-calls";
    private static final FunctionSpec BILL = FunctionSpec.named("shop.bill").topics("placed");

    private final List<String> called = new ArrayList<>();

    private AutoCloseable provide() {
        AutoCloseable provider =
                lab.blocking(() -> rpc("a").register(BILL, call -> called.add(call.requestId())));
        lab.pass(2_000);
        return provider;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitingCallsAreListedAndCancelledIfTheNodeSaysSo(boolean lists) throws Exception {
        start(KEY, String.valueOf(lists));
        provide().close();
        submit("b", "w", echo("one", 1));
        for (int i = 0; i < 3; i++) {
            lab.publish("b", "placed", i);
        }

        List<String> ids = new ArrayList<>();
        WorkflowQuery query = WorkflowQuery.all().limit(3);
        WorkflowPage first = lab.blocking(() -> rpc("c").workflows(query));
        first.workflows().forEach(one -> ids.add(one.requestId()));
        first.next()
                .map(cursor -> lab.blocking(() -> rpc("c").workflows(query.after(cursor))))
                .ifPresent(page -> page.workflows().forEach(one -> ids.add(one.requestId())));

        assertThat(ids.remove("w")).isTrue();
        assertThat(ids).hasSize(lists ? 3 : 0);
        for (String id : ids.stream().skip(1).toList()) {
            assertThat(lab.blocking(() -> rpc("c").cancel(id))).isTrue();
            assertThat(lab.blocking(() -> rpc("c").cancel(id))).isFalse();
        }
        provide();
        assertThat(called).hasSize(lists ? 1 : 3).containsAll(ids.stream().limit(1).toList());
    }

    @Test
    void aClientNeitherSeesNorCancelsTheCallOfAnother() throws Exception {
        start(KEY, "true", "mpreg.transport.secured", "true");
        provide().close();
        Publication placed = Publication.on("placed").payload(1).guarantee(Guarantee.AT_LEAST_ONCE);
        lab.await(user("ann").topics().publishAsync(placed));
        RpcClient ann = user("ann").rpc();
        RpcClient bob = user("bob").rpc();

        WorkflowInfo call =
                lab.blocking(() -> ann.workflows(WorkflowQuery.all())).workflows().getFirst();

        assertThat(lab.blocking(() -> bob.workflows(WorkflowQuery.all())).workflows()).isEmpty();
        assertThatThrownBy(() -> lab.blocking(() -> bob.cancel(call.requestId())))
                .hasCauseInstanceOf(MpregAccessException.class);
        assertThat(lab.blocking(() -> ann.cancel(call.requestId()))).isTrue();
    }

    private MpregClient user(String name) {
        return lab.node("c")
                .as(new Identity(name, Set.of("mpreg-client")))
                .client("test", Codecs.plain());
    }
}
