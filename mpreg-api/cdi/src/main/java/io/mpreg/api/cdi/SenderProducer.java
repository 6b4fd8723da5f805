package io.mpreg.api.cdi;

import io.mpreg.api.Sender;
import io.mpreg.api.cdi.client.InjectedClient;
import io.mpreg.api.cdi.rewrite.AnnotationRewriter;
import io.mpreg.api.cdi.sender.InjectedSender;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.topic.MpregTopic;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Inject;
import org.jetbrains.annotations.ApiStatus;

/**
 * The producer of senders. It is public for the container; applications do not use it directly.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.4
 */
@ApiStatus.Internal
public class SenderProducer {

    private final InjectedClient joining;
    private final AnnotationRewriter annotations;

    @Inject
    SenderProducer(InjectedClient client, AnnotationRewriter annotations, BeanManager beans) {
        this.joining = client.with(TransactionMode.JOIN, beans);
        this.annotations = annotations;
    }

    @Produces
    @MpregQueue("")
    @MpregTopic("")
    @MpregTransactions(TransactionMode.JOIN)
    <T> Sender<T> sender(InjectionPoint point) {
        return new InjectedSender<>(
                joining.at(point), SenderInjectionPoints.target(point, annotations));
    }
}
