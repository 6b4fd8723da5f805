package io.mpreg.engine.consensus.microraft;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.task.RaftNodeStatusAwareTask;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An {@link Error} in MicroRaft's own code reaches the run, which then ends. */
class LibraryTasksTest {

    private record Endpoint(String getId) implements RaftEndpoint {}

    /** Returns an object that runs what it is to execute, and does nothing else. */
    private static <T> T idle(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("execute")) {
                                ((Runnable) arguments[0]).run();
                            }
                            return method.getReturnType() == boolean.class ? false : null;
                        }));
    }

    @Test
    void anErrorThatTheLibraryWouldOnlyLogIsThrown() {
        RaftNodeImpl node =
                (RaftNodeImpl)
                        RaftNode.newBuilder()
                                .setGroupId("g")
                                .setLocalEndpoint(new Endpoint("a"))
                                .setInitialGroupMembers(
                                        List.of(new Endpoint("a"), new Endpoint("b")))
                                .setExecutor(idle(RaftNodeExecutor.class))
                                .setTransport(idle(Transport.class))
                                .setStateMachine(idle(StateMachine.class))
                                .build();
        Runnable task =
                new RaftNodeStatusAwareTask(node) {
                    @Override
                    protected void doRun() {
                        throw new OutOfMemoryError("in the library");
                    }
                };
        assertThatCode(() -> LibraryTasks.run(node, task)).doesNotThrowAnyException();
        node.start().join();

        assertThatThrownBy(() -> LibraryTasks.run(node, task)).isInstanceOf(OutOfMemoryError.class);
    }
}
