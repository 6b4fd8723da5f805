package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.CurrentCall;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Input;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.Step;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The code of the manual's page on workflows. */
@MpregTest(
        beans = {
            WorkflowGuideTest.Shipping.class,
            WorkflowGuideTest.Depot.class,
            WorkflowGuideTest.Office.class,
            WorkflowGuideTest.Carrier.class
        },
        config = "mpreg.client.compatibility=0.5")
public class WorkflowGuideTest {
    public record Order(String id, String town) {}

    public record Slot(int van, boolean express) {}

    public record Payment(String id) {}

    @MpregService("vans")
    public interface Vans {
        Slot reserve(Order order);

        void release(Slot slot);

        void hurry(int van);

        void ship(Order order, Slot slot, Payment payment);
    }

    @Singleton
    static class Carrier {
        final List<String> calls = new CopyOnWriteArrayList<>();

        boolean book(String town, Slot slot, String key) {
            return town.equals("Bath") && calls.add("book " + slot.van() + " as " + key);
        }
    }

    @Singleton
    @MpregProvider
    static class Depot implements Vans {
        @Inject Carrier carrier;

        @Override
        public Slot reserve(Order order) {
            return new Slot(7, true);
        }

        @Override
        public void release(Slot slot) {
            carrier.calls.add("release");
        }

        @Override
        public void hurry(int van) {
            carrier.calls.add("hurry");
        }

        @Override
        public void ship(Order order, Slot slot, Payment payment) {
            if (!carrier.book(order.town(), slot, CurrentCall.context().idempotencyKey())) {
                throw new MpregRefusalException("NoRoute", "No van goes there.");
            }
        }
    }

    @Singleton
    static class Office {
        @Inject Carrier carrier;

        void report(WorkflowState state, List<String> stepsDone) {
            carrier.calls.add(state + " " + stepsDone);
        }
    }

    @ApplicationScoped
    public static class Shipping {
        static final Signal<Payment> PAID = Signal.of("paid", Payment.class);

        @Inject MpregClient mpreg;
        @Inject @MpregService Vans vans;
        @Inject Office office;

        public void start(Order order) {
            Flow flow = mpreg.workflows().define("shipping", order.id());
            Step<Slot> slot = flow.call(vans::reserve, order).undo(vans::release);
            flow.run(vans::hurry, slot.field(Slot::van)).when(slot.field(Slot::express), true);
            Step<Payment> payment = flow.await(PAID, Duration.ofDays(3));
            flow.run(vans::ship, Input.of(order), slot, payment)
                    .timeout(Duration.ofMinutes(2))
                    .retry(Retry.attempts(10).backoff(Duration.ofMinutes(1)));
            flow.onEnd(EndTarget.queue("orders.done")).start();
        }

        public void paid(Order order, Payment payment) {
            mpreg.workflows().signal(order.id(), PAID, payment, payment.id());
        }

        @MpregConsumer(queue = "orders.done")
        public void done(RpcResult result) {
            office.report(result.state(), result.stepsDone());
        }
    }

    @Inject Shipping shipping;
    @Inject Carrier carrier;

    private List<String> shipTo(String town, TestNode node) {
        Order order = new Order("17", town);
        shipping.start(order);
        shipping.paid(order, new Payment("p1"));
        node.advance(Duration.ofSeconds(5));
        return carrier.calls;
    }

    @Test
    void aPaidOrderIsShipped(TestNode node) {
        assertThat(shipTo("Bath", node))
                .containsExactly("hurry", "book 7 as 17:ship", "SUCCEEDED [reserve, hurry, ship]");
    }

    @Test
    void aRefusalUndoesIt(TestNode node) {
        assertThat(shipTo("Atlantis", node))
                .containsExactly("hurry", "release", "COMPENSATED [hurry]");
    }

    @Test
    void eachLineOfThePagesCodeIsHere() throws IOException {
        GuideCode.assertIsIn("workflows.md", WorkflowGuideTest.class);
    }
}
