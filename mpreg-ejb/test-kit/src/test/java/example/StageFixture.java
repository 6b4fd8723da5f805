package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.MpregServices;
import io.mpreg.api.rpc.MpregTouches;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.Stage;
import io.mpreg.api.workflow.Step;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;

/** A service whose steps note their calls, and whose planning step runs the code of the test. */
abstract class StageFixture {

    static final Signal<String> PAID = Signal.of("paid", String.class);

    private static final AtomicReference<StageFixture> CURRENT = new AtomicReference<>();

    /** The calls that have returned, in their order. */
    final List<String> calls = new CopyOnWriteArrayList<>();

    final Map<String, String> keys =
            new HashMap<>(
                    Map.of(
                            "mpreg.client.compatibility",
                            "0.5",
                            "mpreg.client.outbox",
                            "jdbc/shop"));

    volatile Planner planner = (next, number, given) -> Stage.END;

    /** Runs at the beginning of each other step and compensation. */
    volatile Consumer<String> before = what -> {};

    TestCluster cluster;
    Work work;

    /** The body of the planning step. */
    interface Planner {
        Stage plan(Flow next, int number, String given) throws Exception;
    }

    @MpregService("work")
    public interface Work {
        /** Refuses a text that begins with "no". */
        String make(String what);

        void unmake(String what);

        void take(String value);

        Stage plan(int number, String given) throws Exception;

        void takeAll(List<String> values);

        void takeState(WorkflowState state);

        Stage endWith(List<String> values);
    }

    @MpregService("gone")
    public interface Gone {
        void away(String what);
    }

    @Singleton
    @MpregProvider
    static class Worker implements Work {
        @Inject MpregClient mpreg;

        @Override
        @MpregTouches(MpregTouches.Scope.DATABASE)
        public String make(String what) {
            CURRENT.get().before.accept(what);
            if (what.startsWith("no")) {
                throw new MpregRefusalException("Declined", what);
            }
            CURRENT.get().calls.add(what);
            return what;
        }

        @Override
        public void unmake(String what) {
            CURRENT.get().before.accept("-" + what);
            CURRENT.get().calls.add("-" + what);
        }

        @Override
        public void take(String value) {
            CURRENT.get().calls.add("took " + value);
        }

        @Override
        public void takeAll(List<String> values) {
            take(values.toString());
        }

        @Override
        public void takeState(WorkflowState state) {
            take(state.name());
        }

        @Override
        public Stage endWith(List<String> values) {
            takeAll(values);
            return Stage.END;
        }

        @Override
        public Stage plan(int number, String given) throws Exception {
            return CURRENT.get().planner.plan(mpreg.workflows().next(), number, given);
        }
    }

    @Singleton
    @MpregProvider
    static class Leaving implements Gone {
        @Override
        public void away(String what) {
            CURRENT.get().calls.add("away " + what);
        }
    }

    void start(int nodes, Class<?>... others) {
        CURRENT.set(this);
        Stream<Class<?>> beans =
                Stream.concat(Stream.of(Worker.class, Leaving.class), Stream.of(others));
        cluster = TestCluster.start(nodes, keys, beans.toArray(Class<?>[]::new));
        // A proxy only names the methods here, so it serves for all nodes.
        work = MpregServices.proxy(cluster.client(), Work.class);
    }

    @AfterEach
    void stop() {
        cluster.takeFailures();
        cluster.close();
    }

    MpregClient mpreg() {
        return cluster.running().getFirst().client();
    }

    Flow define(String id) {
        return mpreg().workflows().define("process", id);
    }

    /** Starts a workflow whose only step plans. */
    void plan(String id, Planner plans) {
        planner = plans;
        Flow flow = define(id);
        flow.then(work::plan, 1, "");
        flow.start();
        pass(Duration.ofSeconds(2));
    }

    Step<String> undoable(Flow flow, String what) {
        return flow.call(work::make, what).undo(work::unmake);
    }

    /**
     * Lets time pass. It skips a long time day by day, with a few more seconds for the work of
     * each.
     */
    void pass(Duration time) {
        Duration left = time;
        while (left.toHours() > 0) {
            Duration leap = left.toDays() > 0 ? Duration.ofDays(1) : left;
            cluster.skip(leap);
            cluster.advance(Duration.ofSeconds(10));
            left = left.minus(leap);
        }
        cluster.advance(left);
    }

    void restart() {
        ClusterNode node = cluster.nodes().getFirst();
        node.kill();
        node.restart();
        pass(Duration.ofSeconds(30));
    }

    WorkflowReport report(String id) {
        return mpreg().rpc().report(id).orElseThrow();
    }

    WorkflowState state(String id) {
        return report(id).status().state();
    }

    RpcResult result(String id) {
        return mpreg().rpc().result(id).orElseThrow();
    }

    WorkflowStages stages(String id) {
        return mpreg().workflows().stages(id).orElseThrow();
    }

    /** Returns the latest failure of a step. */
    String error(String id, String step) {
        return report(id).status().step(step).call().error().orElseThrow();
    }

    List<String> alerts(String type) {
        pass(Duration.ofSeconds(30));
        return mpreg().monitor().alerts().items().stream()
                .filter(alert -> alert.type().equals(type))
                .map(Alert::message)
                .toList();
    }

    static void assertRefused(ErrorCode code, String text, ThrowingCallable action) {
        assertThat(Assertions.catchThrowable(action))
                .isInstanceOfSatisfying(
                        MpregException.class, e -> assertThat(e.code()).isEqualTo(code))
                .hasMessageContaining(text);
    }
}
