package io.mpreg.jms.behaviour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.jms.RunningNode;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.XAConnection;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XASession;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class XaTest extends ProviderCase {

    private static final Xid XID = new BranchId(7, new byte[] {1}, new byte[] {1});
    private static final Xid OTHER = new BranchId(7, new byte[] {2}, new byte[] {1});

    @TempDir Path folder;

    @Override
    RunningNode newNode() {
        return RunningNode.start(folder);
    }

    private XAJMSContext xaContext(Way way) {
        return closing(way.to(node).createXAContext());
    }

    /** Turns an order into an invoice, in a branch that has ended. */
    private XAResource bill(XAJMSContext context, Xid xid) throws XAException {
        XAResource resource = context.getXAResource();
        resource.start(xid, XAResource.TMNOFLAGS);
        try (JMSConsumer consumer = context.createConsumer(ORDERS)) {
            context.createProducer().send(INVOICES, "for " + next(consumer));
        }
        resource.end(xid, XAResource.TMSUCCESS);
        return resource;
    }

    private static void assertFails(
            int code, org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        XAException.class, e -> assertThat(e.errorCode).isEqualTo(code));
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void anInterruptThatTheApplicationHasLeftFailsNoPhase(Way way) throws Exception {
        send(ORDERS, "a");
        XAResource resource = bill(xaContext(way), XID);
        Thread.currentThread().interrupt();
        resource.prepare(XID);
        resource.commit(XID, false);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(drain(INVOICES)).containsExactly("for a");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void preparedBranchesWaitThroughARestartForTheirOutcome(Way way) throws Exception {
        send(ORDERS, "a", "b");
        try (XAJMSContext context = xaContext(way)) {
            assertThat(bill(context, XID).prepare(XID)).isEqualTo(XAResource.XA_OK);
            bill(context, OTHER).prepare(OTHER);
        }

        node.restart();

        assertThat(drain(ORDERS)).isEmpty();
        assertThat(drain(INVOICES)).isEmpty();
        XAResource recovery = xaContext(way).getXAResource();
        assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).containsExactlyInAnyOrder(XID, OTHER);
        assertThat(recovery.recover(XAResource.TMENDRSCAN)).isEmpty();
        recovery.commit(XID, false);
        recovery.rollback(OTHER);
        assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).isEmpty();
        assertThat(drain(INVOICES)).containsExactly("for a");
        JMSConsumer orders = context(way).createConsumer(ORDERS);
        assertThat(next(orders)).isEqualTo("b*");
        assertThat(drain(orders)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aBranchOutlivesItsSessionAndCommitsInOnePhase(Way way) throws Exception {
        send(ORDERS, "a");
        XAConnection connection = closing(way.to(node).createXAConnection());
        connection.start();
        XASession session = connection.createXASession();
        XAResource resource = session.getXAResource();
        resource.start(XID, XAResource.TMNOFLAGS);
        session.createProducer(INVOICES).send(session.createConsumer(ORDERS).receive(LONG));

        session.close();
        resource.end(XID, XAResource.TMSUCCESS);
        resource.commit(XID, true);
        connection.close();

        assertThat(drain(INVOICES)).containsExactly("a");
        assertThat(drain(ORDERS)).isEmpty();
    }

    @Test
    void aBranchWhoseMessageWasLostRollsBackAtItsPreparation() throws Exception {
        send(ORDERS, "a");
        XAJMSContext context = xaContext(Way.REMOTE);
        CountDownLatch lost = new CountDownLatch(1);
        context.setExceptionListener(failure -> lost.countDown());
        XAResource resource = bill(context, XID);
        node.breakLinks();
        lost.await();

        assertFails(XAException.XA_RBROLLBACK, () -> resource.prepare(XID));

        assertThat(drain(INVOICES)).isEmpty();
        assertThat(drain(ORDERS)).containsExactly("a*");
    }

    @Test
    void aBranchWhoseConnectionIsClosedCannotCommit() throws Exception {
        send(ORDERS, "a");
        XAJMSContext context = xaContext(Way.DIRECT);
        XAResource resource = bill(context, XID);

        context.close();

        assertThat(drain(ORDERS)).containsExactly("a*");
        assertFails(XAException.XA_RBROLLBACK, () -> resource.commit(XID, true));
        assertThat(drain(INVOICES)).isEmpty();
    }

    @Test
    void aSuspendedBranchKeepsItsWorkApart() throws Exception {
        XAJMSContext context = xaContext(Way.DIRECT);
        XAResource resource = context.getXAResource();
        JMSProducer producer = context.createProducer();
        resource.start(XID, XAResource.TMNOFLAGS);
        producer.send(ORDERS, "outer 1");
        resource.end(XID, XAResource.TMSUSPEND);
        resource.start(OTHER, XAResource.TMNOFLAGS);
        producer.send(ORDERS, "inner");
        resource.end(OTHER, XAResource.TMFAIL);
        assertFails(XAException.XA_RBROLLBACK, () -> resource.prepare(OTHER));
        assertFails(XAException.XAER_PROTO, () -> resource.prepare(XID));
        resource.start(XID, XAResource.TMRESUME);
        producer.send(ORDERS, "outer 2");
        resource.end(XID, XAResource.TMSUCCESS);

        assertFails(XAException.XAER_DUPID, () -> resource.start(XID, XAResource.TMNOFLAGS));
        assertFails(XAException.XAER_PROTO, () -> resource.commit(XID, false));
        resource.commit(XID, true);

        assertThat(drain(ORDERS)).containsExactly("outer 1", "outer 2");
    }

    @Test
    void afterTheTimeoutOfItsBranchASessionSendsNothing() throws Exception {
        XAJMSContext context = xaContext(Way.DIRECT);
        XAResource resource = context.getXAResource();
        resource.start(XID, XAResource.TMNOFLAGS);

        resource.rollback(XID);

        assertThatThrownBy(() -> context.createProducer().send(ORDERS, "late"))
                .isInstanceOf(IllegalStateRuntimeException.class);
        assertThatThrownBy(context::commit)
                .isInstanceOf(jakarta.jms.TransactionInProgressRuntimeException.class);
        assertFails(XAException.XAER_NOTA, () -> resource.commit(XID, false));
        resource.start(OTHER, XAResource.TMNOFLAGS);
        resource.end(OTHER, XAResource.TMSUCCESS);
        assertThat(resource.prepare(OTHER)).isEqualTo(XAResource.XA_RDONLY);
    }

    @Test
    void anOperatorsDecisionIsHeuristicUntilItIsForgotten() throws Exception {
        send(ORDERS, "a");
        XAResource resource = bill(xaContext(Way.DIRECT), XID);
        resource.prepare(XID);
        TransactionClient operator = node.client("shop").transactions();

        operator.rollback(operator.branches().recover().get(0).transaction());

        assertFails(XAException.XA_HEURRB, () -> resource.commit(XID, false));
        resource.forget(XID);
        assertThat(resource.recover(XAResource.TMSTARTRSCAN)).isEmpty();
    }

    @Test
    void aNodeThatIsAwayFailsTheSendAndTheRecovery() throws Exception {
        XAJMSContext context = xaContext(Way.DIRECT);
        XAResource resource = context.getXAResource();
        resource.start(XID, XAResource.TMNOFLAGS);

        node.restart();

        assertThatThrownBy(() -> context.createProducer().send(NEWS, "a"))
                .hasMessageContaining("MPREG-1503");
        assertFails(XAException.XAER_RMFAIL, () -> resource.recover(XAResource.TMSTARTRSCAN));
        assertFails(XAException.XAER_RMFAIL, () -> resource.commit(OTHER, false));
    }

    @Test
    void theRepetitionOfACommittedMessageIsDroppedAlsoAfterItsConsumption() throws Exception {
        JMSConsumer subscriber = context(Way.DIRECT).createSharedDurableConsumer(NEWS, "audit");
        XAJMSContext context = xaContext(Way.REMOTE);
        Message queued = context.createTextMessage("queued");
        Message published = context.createTextMessage("published");
        XAResource resource = context.getXAResource();
        resource.start(XID, XAResource.TMNOFLAGS);
        context.createProducer().send(ORDERS, queued).send(NEWS, published);
        resource.end(XID, XAResource.TMSUCCESS);
        resource.prepare(XID);
        resource.commit(XID, false);
        assertThat(drain(ORDERS)).containsExactly("queued");
        assertThat(next(subscriber)).isEqualTo("published");

        MpregClient forwarder = node.client("shop");
        Guarantee once = Guarantee.EXACTLY_ONCE;
        forwarder
                .queues()
                .send("orders", QueueMessage.of("").messageId(id(queued)).guarantee(once));
        forwarder.topics().publish(Publication.on("news").messageId(id(published)).guarantee(once));

        assertThat(drain(ORDERS)).isEmpty();
        assertThat(drain(subscriber)).isEmpty();
    }

    private static Ulid id(Message sent) throws JMSException {
        return Ulid.parse(sent.getJMSMessageID().substring("ID:".length()));
    }

    @Test
    void aPreparedBranchCannotBeginAgain() throws Exception {
        send(ORDERS, "a");
        XAResource resource = bill(xaContext(Way.REMOTE), XID);
        resource.prepare(XID);

        assertFails(XAException.XAER_DUPID, () -> resource.start(XID, XAResource.TMNOFLAGS));
    }

    @Test
    void noResourceStartsAPreparedBranchAgain() throws Exception {
        XAJMSContext context = xaContext(Way.DIRECT);
        XAResource first = context.getXAResource();
        first.start(XID, XAResource.TMNOFLAGS);
        context.createProducer().send(ORDERS, "prepared");
        first.end(XID, XAResource.TMSUCCESS);
        first.prepare(XID);
        XAResource other = xaContext(Way.DIRECT).getXAResource();

        assertFails(XAException.XAER_DUPID, () -> other.start(XID, XAResource.TMNOFLAGS));
        other.rollback(XID);

        assertThat(first.recover(XAResource.TMSTARTRSCAN)).isEmpty();
    }
}
