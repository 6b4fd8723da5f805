package io.mpreg.bench.pubsub.local;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SubmissionPublisher;

/**
 * The JDK's {@link SubmissionPublisher} with unlimited demand. It passes one reference again and
 * again.
 */
final class JdkBus implements LocalBus {

    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final SubmissionPublisher<Object> publisher;
    private final Object value;

    JdkBus(Object value, int buffer, Arrivals arrivals) {
        this.value = value;
        this.publisher = new SubmissionPublisher<>(workers, buffer);
        var unused = publisher.consume(item -> arrivals.count());
    }

    @Override
    public void publish(int messages) {
        for (int i = 0; i < messages; i++) {
            publisher.submit(value);
        }
    }

    @Override
    public void close() {
        publisher.close();
        workers.shutdown();
    }
}
