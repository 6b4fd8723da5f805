package io.mpreg.bench.beans.app.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IExecutorService;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.map.IMap;
import com.hazelcast.spi.impl.SerializationServiceSupport;
import com.hazelcast.topic.ITopic;
import io.mpreg.bench.beans.app.ArrivedOrders;
import io.mpreg.bench.beans.app.Item;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.beans.app.Receipt;
import io.mpreg.bench.beans.app.ShopOrder;
import io.mpreg.bench.beans.app.Transport;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** Both sides on Hazelcast. Records take its compact serialization, which needs no code. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // start and isReady set the fields
public class HazelcastTransport implements Transport {

    private static final String NAME = "orders";

    private HazelcastInstance member;
    private boolean receiver;
    private Member other;
    private ITopic<ShopOrder> topic;
    private IExecutorService executor;
    private IMap<Long, ShopOrder> map;

    /** The task of a call. */
    public record Pricing(ShopOrder order) implements Callable<Receipt> {
        @Override
        public Receipt call() {
            return Receipt.of(order);
        }
    }

    @Override
    public void start(boolean receives) {
        Config config = Config.load().setClassLoader(ShopOrder.class.getClassLoader());
        List.of(ShopOrder.class, Item.class, Receipt.class, Pricing.class)
                .forEach(config.getSerializationConfig().getCompactSerializationConfig()::addClass);
        // Like MPREG, it keeps the bytes on each node, and gives each caller an object of its own.
        config.getMapConfig(NAME)
                .setNearCacheConfig(new NearCacheConfig().setCacheLocalEntries(true));
        member = Hazelcast.newHazelcastInstance(config);
        receiver = receives;
    }

    @Override
    public boolean isReady() {
        Optional<Member> found =
                member.getCluster().getMembers().stream()
                        .filter(one -> !one.localMember())
                        .findAny();
        if (found.isEmpty() || !member.getPartitionService().isClusterSafe()) {
            return false;
        }
        other = found.get();
        executor = member.getExecutorService(NAME);
        map = member.getMap(NAME);
        topic = member.getTopic(topicOfTheSender());
        if (receiver) {
            topic.addMessageListener(message -> ArrivedOrders.add(message.getMessageObject()));
        }
        return true;
    }

    /* A publication goes to the owner of the topic's partition first. This saves that round trip. */
    private String topicOfTheSender() {
        Member sender = receiver ? other : member.getCluster().getLocalMember();
        return IntStream.range(0, 1000)
                .mapToObj(n -> NAME + n)
                .filter(
                        name ->
                                sender.equals(
                                        member.getPartitionService().getPartition(name).getOwner()))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public long send(Part part, ShopOrder order) throws Exception {
        return switch (part) {
            case TOPIC -> {
                topic.publish(order);
                yield order.number();
            }
            case CALL -> executor.submitToMember(new Pricing(order), other).get().number();
            case CACHED -> cached(order).number();
            case CODEC -> {
                SerializationService codec =
                        ((SerializationServiceSupport) member).getSerializationService();
                yield codec.<ShopOrder>toObject(codec.toData(order)).number();
            }
            case QUEUE -> throw new IllegalArgumentException("its queues are not durable");
        };
    }

    private ShopOrder cached(ShopOrder order) {
        ShopOrder found = map.get(order.number());
        if (found == null) {
            map.set(order.number(), order);
        }
        return found == null ? order : found;
    }
}
