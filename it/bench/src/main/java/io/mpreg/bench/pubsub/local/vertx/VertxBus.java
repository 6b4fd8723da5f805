package io.mpreg.bench.pubsub.local.vertx;

import io.mpreg.bench.pubsub.local.Arrivals;
import io.mpreg.bench.pubsub.local.LocalBus;
import io.vertx.core.Vertx;

/**
 * The local event bus of Vert.x. The body is a string, which Vert.x passes by reference; it would
 * copy bytes. The bus has no back pressure, so the publisher keeps within a window.
 */
public final class VertxBus implements LocalBus {

    private static final String ADDRESS = "bench.orders.created";

    private final Vertx vertx = Vertx.vertx();
    private final String value;
    private final int window;
    private final Arrivals arrivals;
    private long published;

    public VertxBus(String value, int window, Arrivals arrivals) {
        this.value = value;
        this.window = window;
        this.arrivals = arrivals;
        vertx.eventBus().localConsumer(ADDRESS, message -> arrivals.count()).completion().await();
    }

    @Override
    public void publish(int messages) {
        arrivals.await(published - window);
        for (int i = 0; i < messages; i++) {
            vertx.eventBus().publish(ADDRESS, value);
        }
        published += messages;
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
