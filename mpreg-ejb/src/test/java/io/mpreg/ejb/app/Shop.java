package io.mpreg.ejb.app;

import io.mpreg.api.Correlation;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Registration;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.topic.SubscriptionSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Uses every system of a node with its own types, and takes everything back. */
public final class Shop implements Consumer<MpregNode> {

    /** Something of the application that its threads remember, as many libraries do. */
    private static final ThreadLocal<Order> LAST = new ThreadLocal<>();

    /** The same for threads that they start. */
    private static final InheritableThreadLocal<Order> FIRST = new InheritableThreadLocal<>();

    /** A payload. */
    public record Order(String customer, int amount) {}

    /** A failure of the application. */
    public static final class SoldOut extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SoldOut(Order order) {
            super(order.customer() + " is late");
        }
    }

    private final CountDownLatch served = new CountDownLatch(5);
    private final List<Registration> registered = new ArrayList<>();

    @Override
    public void accept(MpregNode node) {
        ClassLoader own = Shop.class.getClassLoader();
        try (ApplicationCodec codec = Codecs.standard(own)) {
            use(node.client("shop", codec, task -> within(own, task)));
            node.left("shop");
        }
    }

    /** Does business over any client. */
    void use(MpregClient mpreg) {
        FIRST.set(new Order("nobody", 0));
        topics(mpreg);
        functions(mpreg);
        queues(mpreg);
        cache(mpreg.cache("prices"));
        try {
            if (!served.await(20, TimeUnit.SECONDS)) {
                throw new AssertionError("the node has not served the shop: " + served);
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        registered.forEach(Registration::close);
    }

    private static void within(ClassLoader own, Runnable task) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(own);
        try {
            task.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private void served(Order order) {
        LAST.set(order);
        served.countDown();
    }

    private void topics(MpregClient mpreg) {
        for (String pattern : List.of("orders.*.placed", "orders.#", "*.eu.placed", "orders.eu")) {
            registered.add(
                    mpreg.topics()
                            .subscribe(
                                    pattern,
                                    Order.class,
                                    message -> {
                                        served(message.body());
                                        throw new SoldOut(message.body());
                                    }));
        }
        registered.add(
                mpreg.topics()
                        .<Order>subscribe(
                                SubscriptionSpec.of("orders.#").durable("shop"),
                                Order.class,
                                message -> served(message.body())));
        Correlation.run(
                "first", () -> mpreg.topics().publish("orders.eu.placed", new Order("Ann", 1)));
    }

    private void functions(MpregClient mpreg) {
        registered.add(
                mpreg.rpc()
                        .register(
                                FunctionSpec.named("orders.total"),
                                context -> context.<Order>arg(0, Order.class).amount()));
        registered.add(
                mpreg.rpc()
                        .register(
                                FunctionSpec.named("orders.fail"),
                                context -> {
                                    throw new SoldOut(context.<Order>arg(0, Order.class));
                                }));
        mpreg.rpc().call("orders.total", new Order("Ann", 2)).as(Integer.class);
        mpreg.rpc()
                .callAsync("orders.total", new Order("Ann", 2))
                .thenAccept(total -> served(new Order("Ann", total.as(Integer.class))))
                .toCompletableFuture()
                .join();
        try {
            mpreg.rpc().call("orders.fail", new Order("Ann", 2));
        } catch (RuntimeException expected) {
            served.countDown();
        }
    }

    private void queues(MpregClient mpreg) {
        mpreg.queues().create(QueueSpec.named("invoices"));
        registered.add(
                mpreg.queues()
                        .consume(
                                "invoices",
                                Order.class,
                                delivery -> {
                                    served(delivery.body());
                                    delivery.ack();
                                }));
        mpreg.queues()
                .sendAsync("invoices", QueueMessage.of(new Order("Ann", 3)))
                .thenAccept(receipt -> served(new Order("Ann", 3)))
                .toCompletableFuture()
                .join();
    }

    private void cache(CacheClient prices) {
        prices.put("eve", new Order("Eve", 4));
        prices.get("eve", Order.class);
        prices.getOrLoad("ann", Order.class, key -> new Order(key, 5), PutOptions.NONE);
        try {
            prices.getOrLoad(
                    "bob",
                    Order.class,
                    key -> {
                        throw new SoldOut(new Order(key, 6));
                    },
                    PutOptions.NONE);
        } catch (RuntimeException expected) {
            prices.invalidate("bob");
        }
    }
}
