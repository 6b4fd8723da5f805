package io.mpreg.it.probe.asynchronous;

import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.it.probe.transactions.Script;
import jakarta.ejb.AsyncResult;
import jakarta.ejb.Asynchronous;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Future;

/** Scripts in the asynchronous methods of an EJB. */
@Stateless
public class AsynchronousEjb {

    @Inject Script script;

    @MpregConsumer(queue = "ejb-void")
    @Asynchronous
    public void withoutResult(Delivery<String> delivery) {
        try {
            script.consume(delivery);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @MpregConsumer(queue = "ejb-future")
    @Asynchronous
    public Future<String> withFuture(Delivery<String> delivery) throws IOException {
        script.consume(delivery);
        return new AsyncResult<>("");
    }
}
