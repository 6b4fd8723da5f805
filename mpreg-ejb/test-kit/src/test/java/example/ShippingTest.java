package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.MpregServices;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.Step;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A workflow with types, as the manual has it. */
@MpregTest
public class ShippingTest {
    private static final Signal<Payment> PAID = Signal.of("paid", Payment.class);

    public record Slot(int van, boolean express) {}

    public record Payment(String id, int cents) {}

    public record Refund(String id, String reason) {}

    @MpregService("vans")
    public interface Vans {
        Slot reserve(String order);

        void release(Slot slot);

        void hurry(int van);

        String ship(Slot slot, Payment payment);
    }

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private Vans vans;

    @BeforeEach
    void provide(MpregClient mpreg) {
        vans = MpregServices.proxy(mpreg, Vans.class);
        for (String name : List.of("reserve", "release", "hurry", "ship")) {
            mpreg.rpc()
                    .register(
                            FunctionSpec.named("vans." + name),
                            call -> {
                                calls.add(name);
                                return name.equals("reserve")
                                        ? new Slot(7, call.arg(0, String.class).equals("express"))
                                        : call.args().get(call.args().size() - 1).payload().text();
                            });
        }
    }

    private void start(MpregClient mpreg, String order) {
        Flow flow = mpreg.workflows().define("shipping", order);
        Step<Slot> slot = flow.call(vans::reserve, order).undo(vans::release);
        flow.run(vans::hurry, slot.field(Slot::van)).when(slot.field(Slot::express), true);
        flow.call(vans::ship, slot, flow.await(PAID, Duration.ofDays(3)));
        flow.start();
    }

    @Test
    void aPaidOrderIsShipped(MpregClient mpreg, TestNode node) {
        mpreg.workflows().signal("express", PAID, new Payment("p1", 42));
        start(mpreg, "express");
        start(mpreg, "express");
        node.advance(Duration.ofSeconds(1));
        assertEquals(List.of("reserve", "hurry", "ship"), calls);
        assertTrue(
                mpreg.rpc()
                        .result("express")
                        .orElseThrow()
                        .result("ship")
                        .as(String.class)
                        .contains("p1"));
        assertEquals(Map.of("shipping", 1L), mpreg.rpc().workflows(WorkflowQuery.all()).kinds());
    }

    @Test
    void aSignalOfAnotherTypeEndsNoWait(MpregClient mpreg, TestNode node) {
        start(mpreg, "slow");
        for (Object wrong : List.of("yes", new Refund("p1", "late"))) {
            assertEquals(
                    ErrorCode.BAD_REQUEST,
                    assertThrows(
                                    MpregException.class,
                                    () -> mpreg.rpc().signal("slow", "paid", wrong))
                            .code());
        }
        node.advance(Duration.ofHours(73));
        assertEquals(List.of("reserve", "release"), calls);
        assertEquals(WorkflowState.COMPENSATED, mpreg.rpc().status("slow").orElseThrow().state());
    }

    @Test
    void aMethodOfNoServiceIsRefusedAndNotCalled(MpregClient mpreg) {
        Flow flow = mpreg.workflows().define("shipping", "1");
        Step<Slot> foreign = mpreg.workflows().define("shipping", "2").call(vans::reserve, "2");
        calls.add("kept");
        assertTrue(
                assertThrows(MpregException.class, () -> flow.run(calls::clear))
                        .getMessage()
                        .contains("List::clear is no method of a service"));
        assertThrows(MpregException.class, () -> flow.call(() -> vans.reserve("1")));
        assertThrows(MpregException.class, () -> flow.run(vans::release, foreign));
        assertThrows(MpregException.class, () -> foreign.field(Slot::toString));
        assertEquals(List.of("kept"), calls);
    }
}
