package io.mpreg.bench.beans.app.vertx;

import com.hazelcast.config.Config;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.beans.app.Receipt;
import io.mpreg.bench.beans.app.ShopOrder;
import io.mpreg.bench.beans.app.Transport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Both sides on the clustered event bus of Vert.x. Records travel as JSON, by the server's JSON-B,
 * and the receiver answers on its event loop.
 */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // start sets the fields
public class VertxTransport implements Transport {

    private static final String ADDRESS = "orders.price";
    private static final String LOOPBACK = "127.0.0.1";

    private Vertx vertx;
    private Jsonb jsonb;

    @Override
    public void start(boolean receiver) throws Exception {
        jsonb = JsonbBuilder.create();
        Config members = Config.load().setClusterName("mpreg-bench-vertx");
        members.getNetworkConfig()
                .setPort(Integer.getInteger("bench.vertx.port"))
                .getJoin()
                .getTcpIpConfig()
                .setMembers(List.of(System.getProperty("bench.vertx.members")));
        EventBusOptions bus =
                new EventBusOptions().setHost(LOOPBACK).setClusterPublicHost(LOOPBACK);
        vertx =
                await(
                        Vertx.builder()
                                .with(new VertxOptions().setEventBusOptions(bus))
                                .withClusterManager(new HazelcastClusterManager(members))
                                .buildClustered());
        if (receiver) {
            await(vertx.eventBus().consumer(ADDRESS, this::answer).completion());
        }
    }

    private void answer(Message<String> call) {
        call.reply(jsonb.toJson(Receipt.of(jsonb.fromJson(call.body(), ShopOrder.class))));
    }

    @Override
    public boolean isReady() throws Exception {
        try {
            return send(Part.CALL, ShopOrder.of(1, 0)) == 1;
        } catch (ExecutionException noReceiver) {
            return false;
        }
    }

    @Override
    public long send(Part part, ShopOrder order) throws Exception {
        Message<String> answer = await(vertx.eventBus().request(ADDRESS, jsonb.toJson(order)));
        return jsonb.fromJson(answer.body(), Receipt.class).number();
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
}
