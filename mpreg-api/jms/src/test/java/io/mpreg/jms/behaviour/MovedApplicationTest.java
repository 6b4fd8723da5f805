package io.mpreg.jms.behaviour;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.transaction.BranchId;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.XAJMSContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.messaginghub.pooled.jms.JmsPoolConnection;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.springframework.jms.core.JmsTemplate;

/** Code that was written for other brokers. */
class MovedApplicationTest extends ProviderCase {
    @ParameterizedTest
    @EnumSource(Way.class)
    void aGroupPassesToTheNextConsumerOfItsSession(Way way) {
        JMSContext sender = context(way);
        for (String text : numbers(4)) {
            sender.createProducer().setProperty("JMSXGroupID", "g").send(ORDERS, text);
        }
        JMSContext context = context(way, JMSContext.SESSION_TRANSACTED);

        assertThat(oneByOne(context)).containsExactly("0", "1", "2");
        context.rollback();
        assertThat(oneByOne(context)).containsExactly("0*", "1*", "2*");
        context.commit();

        assertThat(drain(ORDERS)).containsExactly("3");
    }

    private static List<String> oneByOne(JMSContext context) {
        List<String> got = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            try (JMSConsumer consumer = context.createConsumer(ORDERS)) {
                Optional.ofNullable(consumer.receiveNoWait())
                        .map(ProviderCase::shown)
                        .ifPresent(got::add);
            }
        }
        return got;
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aReplyToARequesterThatHasLeftFailsAlone(Way way) throws Exception {
        TemporaryQueue replies = context(way).createTemporaryQueue();
        replies.delete();
        JMSContext local = context(way, JMSContext.SESSION_TRANSACTED);
        XAJMSContext branch = closing(way.to(node).createXAContext());
        Xid xid = new BranchId(7, new byte[1], new byte[1]);
        branch.getXAResource().start(xid, XAResource.TMNOFLAGS);

        for (JMSContext context : List.of(local, branch)) {
            context.createProducer().send(INVOICES, "kept");
            assertThat(failureOf(() -> context.createProducer().send(replies, "late")))
                    .isEqualTo(InvalidDestinationRuntimeException.class);
        }
        local.commit();
        branch.getXAResource().end(xid, XAResource.TMSUCCESS);
        branch.getXAResource().commit(xid, true);

        assertThat(drain(INVOICES)).containsExactly("kept", "kept");
    }

    @Test
    void aPropertyMayHaveAnySpellingOfAReservedHeader() throws Exception {
        JMSContext context = context(Way.REMOTE);
        context.createProducer().setProperty("Principal", 1200).send(ORDERS, "loan");

        assertThat(
                        context.createConsumer(ORDERS, "Principal > 1000")
                                .receiveNoWait()
                                .getIntProperty("Principal"))
                .isEqualTo(1200);
    }

    @ParameterizedTest
    @ValueSource(ints = {JMSContext.AUTO_ACKNOWLEDGE, JMSContext.SESSION_TRANSACTED})
    void theDelaysAndDuplicateIdsOfOtherBrokersAct(int mode) {
        JMSContext context = context(Way.REMOTE, mode);
        long hour = 3_600_000;
        context.createProducer()
                .setProperty("_AMQ_SCHED_DELIVERY", System.currentTimeMillis() + hour)
                .send(ORDERS, "later");
        context.createProducer()
                .setProperty("AMQ_SCHEDULED_DELAY", String.valueOf(hour))
                .send(ORDERS, "later");
        context.createProducer()
                .setProperty("_AMQ_DUPL_ID", "17")
                .send(ORDERS, "once")
                .send(ORDERS, "twice");
        if (context.getTransacted()) {
            context.commit();
        }

        assertThat(drain(ORDERS)).containsExactly("once");
    }

    @Test
    void aPoolKeepsItsSession() throws Exception {
        JmsPoolConnectionFactory pool = new JmsPoolConnectionFactory();
        pool.setConnectionFactory(Way.REMOTE.to(node));
        closing(pool::stop);
        JmsPoolConnection connection = closing((JmsPoolConnection) pool.createConnection());

        new JmsTemplate(pool).convertAndSend("orders", "a");

        assertThat(connection.getNumtIdleSessions()).isEqualTo(1);
        assertThat(drain(ORDERS)).containsExactly("a");
    }
}
