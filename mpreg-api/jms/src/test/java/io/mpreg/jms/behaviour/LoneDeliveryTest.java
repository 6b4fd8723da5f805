package io.mpreg.jms.behaviour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.QueueSpec;
import jakarta.jms.JMSContext;
import jakarta.jms.TransactionRolledBackRuntimeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The commit of one received message and nothing else, as a message-driven bean makes it. */
class LoneDeliveryTest extends ProviderCase {

    private JMSContext afterReceiving(Way way) {
        send(ORDERS, "a");
        JMSContext context = context(way, JMSContext.SESSION_TRANSACTED);
        next(context.createConsumer(ORDERS));
        return context;
    }

    @ParameterizedTest
    @CsvSource({"DIRECT, 0", "REMOTE, 1"})
    void itNeedsATransactionOnlyOverAConnection(Way way, long transactions) {
        afterReceiving(way).commit();

        assertThat(stats("orders").acknowledged()).isOne();
        assertThat(node.client("test").monitor().metrics())
                .containsEntry("transactions.committed", transactions);
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void itRollsBackIfTheDeliveryHasEnded(Way way) {
        JMSContext context = afterReceiving(way);

        node.client("shop").queues().delete("orders");

        assertThatThrownBy(context::commit)
                .isInstanceOf(TransactionRolledBackRuntimeException.class);
    }

    @Test
    void itMayComeFromAStream() {
        node.client("shop")
                .queues()
                .create(QueueSpec.builder("orders").retainBytes(1 << 20).build());
        JMSContext context = context(Way.DIRECT, JMSContext.SESSION_TRANSACTED);
        var consumer = context.createConsumer(ORDERS);
        send(ORDERS, "a");
        next(consumer);

        context.commit();

        assertThat(stats("orders").acknowledged()).isOne();
    }
}
