package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.TransactionWork;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HoldRestTest extends RestFixture {
    @Test
    void noOperatorEndsTheHoldOfABranchThatItsNodeStillHas() {
        start("a", "b");
        nodes.client("a").queues().send("mail", 1);
        MpregClient client = nodes.client("b");
        List<Acknowledgement> got = new ArrayList<>();
        client.queues().consume("mail", Integer.class, one -> got.add(Acknowledgement.of(one)));
        pass(200);
        BranchId xid = new BranchId(1, new byte[] {1}, new byte[] {2});
        client.transactions().branches().prepare(xid, new TransactionWork(List.of(), got));

        String hold = "/queues/mail/holds/" + only("/queues/mail/holds").text("transaction");
        assertThat(send(409, "POST " + hold + "/rollback").text("detail"))
                .contains("node 'b' still has");

        client.transactions().branches().commit(xid);
        pass(200);
        assertThat(get("/queues/mail/holds").rows("items")).isEmpty();
        assertThat(got).hasSize(1);
    }
}
