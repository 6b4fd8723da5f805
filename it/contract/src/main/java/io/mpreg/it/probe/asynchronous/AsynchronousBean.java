package io.mpreg.it.probe.asynchronous;

import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.it.probe.transactions.AnnotatedWork;
import io.mpreg.it.probe.transactions.Script;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** Scripts under the {@code @Asynchronous} of Jakarta Concurrency and of Fault Tolerance. */
@ApplicationScoped
public class AsynchronousBean {

    @Inject Script script;
    @Inject AnnotatedWork annotated;

    @MpregConsumer(queue = "concurrency")
    @Asynchronous
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    public void withoutResult(Delivery<String> delivery) throws IOException {
        script.consume(delivery);
    }

    @MpregConsumer(queue = "fault-tolerance")
    @org.eclipse.microprofile.faulttolerance.Asynchronous
    public Future<String> withFuture(Delivery<String> delivery) throws IOException {
        annotated.consume(delivery);
        return CompletableFuture.completedFuture("");
    }
}
