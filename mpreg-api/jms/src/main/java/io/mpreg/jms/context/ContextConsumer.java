package io.mpreg.jms.context;

import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.session.MpregMessageConsumer;
import jakarta.jms.JMSConsumer;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jspecify.annotations.Nullable;

/** A consumer of the simplified API. */
final class ContextConsumer implements JMSConsumer {

    private final MpregMessageConsumer consumer;

    ContextConsumer(MpregMessageConsumer consumer) {
        this.consumer = consumer;
    }

    @Override
    public @Nullable String getMessageSelector() {
        return NullableCall.unchecked(consumer::getMessageSelector);
    }

    @Override
    public @Nullable MessageListener getMessageListener() {
        return NullableCall.unchecked(consumer::getMessageListener);
    }

    @Override
    public void setMessageListener(@Nullable MessageListener listener) {
        JmsErrors.runUnchecked(() -> consumer.setMessageListener(listener));
    }

    @Override
    public @Nullable Message receive() {
        return receive(0);
    }

    @Override
    public @Nullable Message receive(long timeout) {
        return NullableCall.unchecked(() -> consumer.receive(timeout));
    }

    @Override
    public @Nullable Message receiveNoWait() {
        return NullableCall.unchecked(consumer::receiveNoWait);
    }

    @Override
    public <T> @Nullable T receiveBody(Class<T> type) {
        return receiveBody(type, 0);
    }

    @Override
    public <T> @Nullable T receiveBody(Class<T> type, long timeout) {
        return NullableCall.unchecked(
                () -> consumer.receiveBody(type, MpregMessageConsumer.waitOf(timeout)));
    }

    @Override
    public <T> @Nullable T receiveBodyNoWait(Class<T> type) {
        return NullableCall.unchecked(() -> consumer.receiveBody(type, 0));
    }

    @Override
    public void close() {
        JmsErrors.runUnchecked(consumer::close);
    }
}
