package io.mpreg.bench.beans.app.mpreg;

import static java.util.Objects.requireNonNull;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.codec.jsonb.JsonbCodec;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.beans.app.Receipt;
import io.mpreg.bench.beans.app.ShopOrder;
import io.mpreg.bench.beans.app.Transport;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** The sending side on MPREG, with all defaults. */
@ApplicationScoped
public class MpregTransport implements Transport {

    static final String TOPIC = "orders.placed";
    static final String QUEUE = "orders";
    static final String FUNCTION = "orders.price";

    private final ValueCodec codec = new JsonbCodec();

    @Inject MpregClient mpreg;
    @Inject Archive archive;

    @Override
    public boolean isReady() {
        return mpreg.queues().info(QUEUE).isPresent()
                && mpreg.rpc().functions(FUNCTION).size() == 1
                && !mpreg.explain(TOPIC).receivers().isEmpty();
    }

    @Override
    public long send(Part part, ShopOrder order) {
        return switch (part) {
            case TOPIC -> {
                mpreg.topics().publish(TOPIC, order);
                yield order.number();
            }
            case QUEUE -> {
                mpreg.queues().send(QUEUE, order);
                yield order.number();
            }
            case CALL ->
                    requireNonNull(mpreg.rpc().call(FUNCTION, order).as(Receipt.class)).number();
            case CODEC ->
                    requireNonNull(codec.<ShopOrder>decode(codec.encode(order), ShopOrder.class))
                            .number();
            case CACHED -> archive.order(order.number()).number();
        };
    }
}
