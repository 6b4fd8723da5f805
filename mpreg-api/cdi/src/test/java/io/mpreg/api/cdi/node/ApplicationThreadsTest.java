package io.mpreg.api.cdi.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.client.ClientThreads;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The application's threads, and its context as a server provides it. */
class ApplicationThreadsTest {

    @Test
    void aCallbackRunsInTheContextWhichItsSubmitterNeverEnters() throws Exception {
        List<Thread> entered = new CopyOnWriteArrayList<>();
        Executor context =
                task -> {
                    entered.add(Thread.currentThread());
                    task.run();
                };
        try (ClientThreads threads = new ApplicationThreads(ClientThreads.own(), context)) {
            Thread ran =
                    CompletableFuture.supplyAsync(Thread::currentThread, threads.callbacks())
                            .get(30, TimeUnit.SECONDS);

            assertThat(entered).containsExactly(ran).doesNotContain(Thread.currentThread());
        }
    }

    @Test
    void thePoolHasAThreadForEachCallOfTheConsumers() throws Exception {
        int calls = 300;
        CyclicBarrier together = new CyclicBarrier(calls + 1);
        try (Application application = Application.capture(calls)) {
            for (int i = 0; i < calls; i++) {
                application.threads().callbacks().execute(new FutureTask<>(together::await));
            }

            assertThat(together.await(30, TimeUnit.SECONDS)).isBetween(0, calls);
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
                                ApplicationContext.unwrapping(contextual)
                                        .execute(
                                                () -> {
                                                    throw failure;
                                                }))
                .isSameAs(failure);
    }
}
