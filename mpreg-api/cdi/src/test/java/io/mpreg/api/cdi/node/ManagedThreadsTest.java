package io.mpreg.api.cdi.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.client.ClientThreads;
import jakarta.enterprise.concurrent.ManagedTask;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** The application's context, as a server provides it. */
class ManagedThreadsTest {

    @Test
    void aCallbackOutlivesItsSubmitterWhichNeverEntersTheContext() {
        List<Runnable> accepted = new ArrayList<>();
        List<String> events = new ArrayList<>();
        Executor context =
                task -> {
                    events.add("enter");
                    task.run();
                    events.add("leave");
                };
        try (ManagedThreads threads =
                new ManagedThreads(accepted::add, context, ClientThreads.own())) {
            threads.callbacks().execute(() -> events.add("callback"));
            assertThat(events).isEmpty();

            accepted.forEach(ManagedThreadsTest::runAsLibertyDoesForAStoppedSubmitter);

            assertThat(events).containsExactly("enter", "callback", "leave");
        }
    }

    private static void runAsLibertyDoesForAStoppedSubmitter(Runnable task) {
        String check = "com.ibm.ws.concurrent.REQUIRE_AVAILABLE_APP";
        if (task instanceof ManagedTask managed
                && "false".equals(managed.getExecutionProperties().get(check))) {
            task.run();
        }
    }

    @Test
    void aContextThatIsAProxyThrowsTheFailureOfItsTask() {
        Executor direct = Runnable::run;
        Executor contextual =
                (Executor)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {Executor.class},
                                (proxy, method, arguments) -> method.invoke(direct, arguments));
        IllegalStateException failure = new IllegalStateException("the database is away");

        assertThatThrownBy(
                        () ->
                                ManagedThreads.unwrapping(contextual)
                                        .execute(
                                                () -> {
                                                    throw failure;
                                                }))
                .isSameAs(failure);
    }
}
