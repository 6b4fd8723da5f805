package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cdi.bean.RequestScope;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Calls share the controllers of the request context, but never a context. */
class RequestScopeTest {

    private static final AtomicInteger ENDED = new AtomicInteger();

    @RequestScoped
    public static class Visit {
        private int steps;

        int step() {
            return ++steps;
        }

        @PreDestroy
        void end() {
            ENDED.incrementAndGet();
        }
    }

    @Test
    void overlappingCallsEachEndTheirOwnContextAndANestedOneJoinsIt() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (SeContainer container = Container.of(Visit.class)) {
            RequestScope scope = new RequestScope(container.getBeanManager());
            Visit visit = container.select(Visit.class).get();
            CyclicBarrier both = new CyclicBarrier(2);
            Callable<Object> steps =
                    () -> {
                        visit.step();
                        both.await(30, TimeUnit.SECONDS);
                        scope.call(visit::step);
                        return visit.step();
                    };
            Callable<Object> call = () -> scope.call(steps);
            for (int round = 1; round <= 3; round++) {
                for (Future<Object> result : threads.invokeAll(List.of(call, call))) {
                    assertThat(result.get()).isEqualTo(3);
                }
                assertThat(ENDED).hasValue(2 * round);
            }
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void callsInARowNeedOneController() throws Exception {
        try (SeContainer container = Container.of(Visit.class)) {
            AtomicInteger created = new AtomicInteger();
            InvocationHandler counting =
                    (proxy, method, arguments) -> {
                        if (method.getName().equals("getReference")) {
                            created.incrementAndGet();
                        }
                        return method.invoke(container.getBeanManager(), arguments);
                    };
            RequestScope scope =
                    new RequestScope(
                            (BeanManager)
                                    Proxy.newProxyInstance(
                                            getClass().getClassLoader(),
                                            new Class<?>[] {BeanManager.class},
                                            counting));
            scope.call(() -> 1);
            scope.call(() -> 2);
            assertThat(created).hasValue(1);
        }
    }
}
