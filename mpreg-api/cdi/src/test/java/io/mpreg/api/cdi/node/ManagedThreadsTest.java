package io.mpreg.api.cdi.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** The application's context, as a server provides it. */
class ManagedThreadsTest {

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
