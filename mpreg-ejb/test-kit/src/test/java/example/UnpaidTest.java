package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

@MpregTest
class UnpaidTest {
    @Test
    void aRoomThatIsNotPaidInThreeDaysIsReleased(MpregClient mpreg, TestNode node) {
        List<String> calls = new CopyOnWriteArrayList<>();
        for (String name : List.of("rooms.hold", "rooms.book", "rooms.release")) {
            mpreg.rpc().register(FunctionSpec.named(name), call -> calls.add(name));
        }
        Ref payment = Ref.event("payments.17").within(Duration.ofDays(3));
        Command hold = Command.of("hold", "rooms.hold", 17).compensate("rooms.release", 17);
        Command book = Command.of("book", "rooms.book", 17, payment);
        String id = mpreg.rpc().submit(RpcRequest.inOrder(hold, book));

        node.advance(Duration.ofDays(2));
        assertEquals(WorkflowState.WAITING, mpreg.rpc().status(id).orElseThrow().state());
        node.advance(Duration.ofDays(1));
        assertEquals(WorkflowState.COMPENSATED, mpreg.rpc().status(id).orElseThrow().state());
        assertEquals(List.of("rooms.hold", "rooms.release"), calls);
    }
}
