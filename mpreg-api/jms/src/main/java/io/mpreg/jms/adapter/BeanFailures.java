package io.mpreg.jms.adapter;

import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.spi.BeforeBody;
import io.mpreg.api.spi.Outage;
import io.mpreg.api.spi.RootCause;
import io.mpreg.client.FailureRule;
import io.mpreg.client.Receiver;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The failures of a message-driven bean. It is no bean of CDI, so MPREG cannot add the interceptors
 * that see its body begin. But its calls are synchronous: its own guard refuses on a stack that has
 * the endpoint and lacks the body.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
record BeanFailures(Method body, FailureRule rule) {

    static BeanFailures of(
            @Nullable Class<?> bean, Receiver receiver, Edition edition, LongSupplier millis)
            throws NoSuchMethodException {
        Method body = bodyOf(bean == null ? MessageListener.class : bean);
        return new BeanFailures(
                body, new FailureRule(receiver, edition, millis, body, "its messages"));
    }

    private static Method bodyOf(Class<?> bean) throws NoSuchMethodException {
        try {
            return bean.getMethod("onMessage", Message.class);
        } catch (NoSuchMethodException hidden) {
            return MessageListener.class.getMethod("onMessage", Message.class);
        }
    }

    Optional<FailureRule.Wait> judge(Delivery<?> delivery, Throwable failure) {
        List<Throwable> causes = RootCause.chain(failure);
        Throwable root = causes.get(causes.size() - 1);
        if (Outage.of(failure) == Outage.CALL_REFUSED
                && isWithin(root, BeanEndpoint.class)
                && !isWithin(root, body.getDeclaringClass())) {
            BeforeBody.GUARD.note(failure, body);
        }
        return rule.judge(delivery, failure);
    }

    private boolean isWithin(Throwable thrown, Class<?> listener) {
        return Stream.of(thrown.getStackTrace())
                .anyMatch(
                        frame ->
                                frame.getClassName().equals(listener.getName())
                                        && frame.getMethodName().equals(body.getName()));
    }
}
