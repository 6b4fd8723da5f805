package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.cdi.node.ApplicationHost;
import io.mpreg.api.spi.EjbLifecycle;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.topic.MpregSubscribe;
import jakarta.annotation.Priority;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** An application in a server that starts its EJBs last and stops them first. */
class StartGateTest {

    private static final ApplicationHost LIBERTY =
            new ApplicationHost() {
                @Override
                public boolean startsEjbsLate() {
                    return true;
                }
            };

    @ApplicationScoped
    public static class Ledger {
        @EJB Runnable bean;

        @Produces
        @Named("account")
        String account() {
            return "1";
        }

        void booked(@Observes Number amount) {}

        void started(@Observes @Initialized(ApplicationScoped.class) Object event) {}
    }

    @ApplicationScoped
    public static class Injecting {
        @Inject Ledger ledger;
        @Inject Life life;

        @MpregSubscribe("with")
        public void heard(String text) {
            life.note("with");
        }
    }

    @Dependent
    public static class Selecting {
        @Inject Instance<Injecting> beans;
    }

    @Dependent
    public static class Produced {
        @Inject
        @Named("account")
        String account;
    }

    @Dependent
    public static class Firing {
        @Inject Event<Integer> amounts;
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Audited {}

    @Audited
    @Interceptor
    @Priority(1)
    public static class Audit {
        @Inject Ledger ledger;

        @AroundInvoke
        Object around(InvocationContext call) throws Exception {
            return call.proceed();
        }
    }

    @Dependent
    public static class Intercepted {
        @Audited
        public void work() {}
    }

    @ApplicationScoped
    public static class Plain {
        @Inject Life life;
        @Inject Plain self;
        @Inject Event<String> texts;

        @MpregSubscribe("without")
        public void heard(String text) {
            life.note("without");
        }
    }

    /** Publishes during the start, and looks at the registrations during the stop. */
    @ApplicationScoped
    public static class Life {
        private final List<String> notes = new CopyOnWriteArrayList<>();
        private final MemoryNode node = (MemoryNode) NodeRegistry.current().orElseThrow();
        private final Thread early =
                new Thread(() -> node.topics.publish("with", Payload.json("\"a\"")));

        void starting(@Observes Startup event) throws InterruptedException {
            node.awaitRegistration();
            node.awaitRegistration();
            early.start();
            while (early.isAlive() && early.getState() != Thread.State.TIMED_WAITING) {
                early.join(1);
            }
            node.topics.publish("without", Payload.json("\"b\""));
        }

        void stopping(
                @Observes @Priority(1) @BeforeDestroyed(ApplicationScoped.class) Object event) {
            node.topics.publish("with", Payload.json("\"c\""));
            node.topics.publish("without", Payload.json("\"d\""));
        }

        void note(String text) {
            notes.add(text);
        }

        List<String> notes() throws InterruptedException {
            early.join();
            return notes;
        }
    }

    @Test
    void findsEachWayToAnEjb() {
        MemoryNode node = MemoryNode.published("n");
        try (node;
                SeContainer container = start(LIBERTY)) {
            EjbLifecycle ejbs = container.select(EjbLifecycle.class).get();

            assertThat(
                            List.of(
                                    Ledger.class,
                                    Injecting.class,
                                    Selecting.class,
                                    Produced.class,
                                    Firing.class,
                                    Intercepted.class))
                    .allMatch(ejbs::limits);
            assertThat(List.of(Plain.class, Life.class)).noneMatch(ejbs::limits);
        }
    }

    @Test
    void onlyAMethodWithoutEjbsRunsDuringTheStartAndTheStop() throws Exception {
        assertThat(callsOn(LIBERTY)).containsExactly("without", "with", "without");
    }

    @Test
    void anotherServerHoldsNothingBack() throws Exception {
        assertThat(callsOn(new ApplicationHost() {}))
                .containsExactlyInAnyOrder("with", "without", "with", "without");
    }

    private static List<String> callsOn(ApplicationHost host) throws InterruptedException {
        MemoryNode node = MemoryNode.published("n");
        try (node;
                SeContainer container = start(host)) {
            return container.select(Life.class).get().notes();
        }
    }

    private static SeContainer start(ApplicationHost host) {
        return Container.of(
                host,
                Ledger.class,
                Injecting.class,
                Selecting.class,
                Produced.class,
                Firing.class,
                Audit.class,
                Intercepted.class,
                Plain.class,
                Life.class);
    }
}
