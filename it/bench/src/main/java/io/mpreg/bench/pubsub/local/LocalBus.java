package io.mpreg.bench.pubsub.local;

/** A publisher and one subscriber on another thread of the same process. */
public interface LocalBus extends AutoCloseable {

    /** Publishes messages one by one, and waits whenever the subscriber is too far behind. */
    void publish(int messages);

    @Override
    void close();
}
