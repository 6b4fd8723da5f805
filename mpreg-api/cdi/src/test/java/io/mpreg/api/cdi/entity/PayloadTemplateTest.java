package io.mpreg.api.cdi.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.ValueCodec;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.MappedSuperclass;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Payloads that get the generated ids of their entities later. */
public class PayloadTemplateTest {
    private final ValueCodec codec = Codecs.standard(getClass().getClassLoader());
    private final EntitySearch search = new EntitySearch();

    @MappedSuperclass
    public static class Stored {
        private long id;

        @GeneratedValue
        public long getId() {
            return id;
        }
    }

    @Entity
    public static class Order extends Stored {
        public String getNumber() {
            return "N-" + getId();
        }
    }

    @Entity
    public static class OfEachType {
        @GeneratedValue public Integer a;
        @GeneratedValue public BigInteger b;
        @GeneratedValue public UUID c;
        @GeneratedValue public String d;
    }

    /** A lazy collection as EclipseLink has it. */
    public static class Unloaded extends AbstractList<Order> {
        public boolean isInstantiated() {
            return false;
        }

        @Override
        public Order get(int index) {
            throw new AssertionError("loaded");
        }

        @Override
        public int size() {
            throw new AssertionError("loaded");
        }
    }

    private Optional<PayloadTemplate> template(Object value, Supplier<Payload> encode) {
        return PayloadTemplate.of(search.unassignedIn(value), encode.get(), encode);
    }

    private PayloadTemplate template(Object value) {
        return template(value, () -> codec.encode(value)).orElseThrow();
    }

    @Test
    void idsOfEachTypeArePutIn() {
        OfEachType entity = new OfEachType();
        PayloadTemplate template = template(entity);
        assertThat(codec.encode(entity).text()).isEqualTo("{}");
        assertThat(template.filled()).isEmpty();

        entity.a = 1;
        assertThat(template.filled().orElseThrow().text())
                .isEqualTo("{\"a\":1,\"b\":null,\"c\":null,\"d\":null}");
        entity.b = BigInteger.TWO;
        entity.c = UUID.randomUUID();
        assertThat(template.missing().orElseThrow().toString()).endsWith("OfEachType.d");
        entity.d = "$1 \"é\\";

        assertThat(template.missing()).isEmpty();
        assertThat(template.filled()).contains(codec.encode(entity));
    }

    @Test
    void manyNestedIdsArePutInBesideNumbersThatLookLikePlaceholders() {
        List<Order> orders = Stream.generate(Order::new).limit(300).toList();
        Object value =
                Map.of("parts", List.of(1_739_100_000, 864_200_001, Optional.of(orders.toArray())));
        PayloadTemplate template = template(value);

        IntStream.range(0, 300).forEach(n -> ((Stored) orders.get(n)).id = 5_000_000_000L + n);

        assertThat(template.filled()).contains(codec.encode(value));
    }

    @Test
    void aCollectionThatCannotBeReadIsPassedOver() {
        List<Object> changed = new ArrayList<>(List.of(1));
        List<Object> stale = changed.subList(0, 1);
        changed.add(2);
        assertThat(search.unassignedIn(List.of(stale, new Order()))).hasSize(1);
    }

    @Test
    void aPayloadWithoutTheIdHasNoGaps() {
        assertThat(template(new Order(), () -> codec.encode("other")).orElseThrow().hasGaps())
                .isFalse();
    }

    @Test
    void aComputedOrBinaryIdHasNoTemplate() {
        Order order = new Order();

        assertThat(template(order, () -> codec.encode("%012d".formatted(order.getId())))).isEmpty();
        assertThat(template(order, () -> codec.encode(order.getId() % 97))).isEmpty();
        assertThat(
                        template(
                                order,
                                () ->
                                        new Payload(
                                                "application/octet-stream",
                                                ByteBuffer.allocate(8)
                                                        .putLong(order.getId())
                                                        .array())))
                .isEmpty();
        assertThat(order.getId()).isZero();
    }

    @Test
    void theSearchSurvivesCyclesAndLoadsNeitherCollectionsNorProxies() {
        Object[] cycle = {new Unloaded(), new Order() {}, new Order(), null};
        cycle[3] = cycle;

        assertThat(search.unassignedIn(cycle)).hasSize(1);
    }
}
