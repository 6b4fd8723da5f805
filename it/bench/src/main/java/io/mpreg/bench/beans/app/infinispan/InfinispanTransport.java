package io.mpreg.bench.beans.app.infinispan;

import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.beans.app.Receipt;
import io.mpreg.bench.beans.app.ShopOrder;
import io.mpreg.bench.beans.app.Transport;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.Serializable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.infinispan.Cache;
import org.infinispan.manager.ClusterExecutor;
import org.infinispan.manager.DefaultCacheManager;
import org.infinispan.manager.EmbeddedCacheManager;

/**
 * Both sides on Infinispan. Records cross by Java serialization, and its cache keeps the objects.
 */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // start and isReady set the fields
public class InfinispanTransport implements Transport {

    private EmbeddedCacheManager manager;
    private ClusterExecutor other;
    private Cache<Long, ShopOrder> cache;

    private record Pricing(ShopOrder order)
            implements Function<EmbeddedCacheManager, Receipt>, Serializable {
        @Override
        public Receipt apply(EmbeddedCacheManager node) {
            return Receipt.of(order);
        }
    }

    @Override
    public void start(boolean receiver) throws IOException {
        manager = new DefaultCacheManager(System.getProperty("bench.infinispan.config"));
        cache = manager.getCache("records");
    }

    @Override
    public boolean isReady() {
        other =
                manager.executor()
                        .singleNodeSubmission()
                        .filterTargets(
                                manager.getMembers().stream()
                                        .filter(one -> !one.equals(manager.getAddress()))
                                        .toList());
        return manager.getMembers().size() == 2;
    }

    @Override
    public long send(Part part, ShopOrder order) throws Exception {
        return switch (part) {
            case CALL -> call(order).number();
            case CACHED -> cached(order).number();
            case TOPIC, QUEUE, CODEC ->
                    throw new IllegalArgumentException("it has no " + part.label());
        };
    }

    private Receipt call(ShopOrder order) throws Exception {
        CompletableFuture<Receipt> result = new CompletableFuture<>();
        other.submitConsumer(
                new Pricing(order),
                (node, receipt, failure) -> {
                    if (failure == null) {
                        result.complete(receipt);
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
        return result.get(30, TimeUnit.SECONDS);
    }

    private ShopOrder cached(ShopOrder order) {
        ShopOrder found = cache.get(order.number());
        if (found == null) {
            cache.put(order.number(), order);
        }
        return found == null ? order : found;
    }
}
