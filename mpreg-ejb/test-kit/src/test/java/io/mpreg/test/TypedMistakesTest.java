package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Payload;
import io.mpreg.api.Sender;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregAbortOn;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.MpregTouches;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.MpregTopic;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mistake in a typed end fails the deployment, and names its remedy. */
public class TypedMistakesTest {

    public record Order(String region) {}

    public record Invoice(int sum) {}

    public interface Parcel {}

    static class Raw {
        @SuppressWarnings("rawtypes")
        @Inject
        @MpregQueue("a")
        Sender sender;
    }

    static class NoValue {
        @Inject
        @MpregQueue("${labels.queue}")
        Sender<Order> sender;
    }

    static class NoQueue {
        @MpregConsumer(queue = "${labels.queue}")
        public void take(Order order) {}
    }

    static class NoProperty {
        @Inject
        @MpregTopic("orders.{zone}")
        Sender<Order> sender;
    }

    static class NoMethod {
        @Inject
        @MpregTopic("orders.{zone}")
        Sender<Parcel> sender;
    }

    static class Wildcard {
        @Inject
        @MpregTopic("orders.*")
        Sender<Order> sender;
    }

    static class Misfit {
        @Inject
        @MpregQueue("a")
        Sender<List<Order>> sender;

        @MpregConsumer(queue = "a")
        public void take(Delivery<List<Invoice>> all) {}
    }

    static class Text {
        @Inject
        @MpregQueue("a")
        Sender<String> sender;

        @MpregConsumer(queue = "a")
        public void take(Order order) {}
    }

    static class Remark {
        @MpregConsumer(queue = "remark")
        public void take(Order order) {}
    }

    @MpregProvider
    static class NoService implements Parcel {}

    @MpregService("vans")
    public interface Vans {
        void book(String van);

        void book(int van);
    }

    @MpregProvider
    static class Overloads implements Vans {
        @Override
        public void book(String van) {}

        @Override
        public void book(int van) {}
    }

    static class NoParameter {
        @MpregLocked("parcel.{code}")
        public void count(String id) {}
    }

    static class NoConsumer {
        @MpregSubscribe("a")
        @MpregAbortOn(Exception.class)
        public void hear(Order order) {}
    }

    @Singleton
    public static class NoFunction {
        @MpregTouches(MpregTouches.Scope.NOTHING)
        public void read() {}
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
Raw         | such as Sender<Order>
NoValue     | labels.queue is not set; set it
NoQueue     | labels.queue is not set; set it
NoProperty  | has no 'zone'; name a record component
NoMethod    | has no 'zone'; name a record component
Wildcard    | wildcard
Misfit      | give both one type
Text        | give both one type
Remark      | mpreg.consumer.remark.concurrency
NoService   | annotate the one to offer
Overloads   | two methods are the function vans.book
NoParameter | no parameter 'code'
NoConsumer  | remove it
NoFunction  | add @MpregFunction
""")
    void theDeploymentNamesIt(String bean, String remedy) throws Exception {
        Class<?> type = Class.forName(getClass().getName() + "$" + bean);

        assertThatThrownBy(
                        () ->
                                TestNode.start(
                                                Map.of(
                                                        "mpreg.consumer.remark.concurrency",
                                                        "5 # enough"),
                                                type)
                                        .close())
                .hasMessageContainingAll(bean, remedy);
    }

    public record Summary(String region, int sum) {}

    @Singleton
    static class Fitting {
        final List<Object> seen = new CopyOnWriteArrayList<>();

        @Inject
        @MpregQueue("a")
        Sender<Order> sender;

        @MpregConsumer(queue = "a", group = "view")
        public void view(Summary summary) {
            seen.add(summary);
        }

        @MpregConsumer(queue = "a", group = "map")
        public void map(Map<String, Object> map) {
            seen.add(map);
        }

        @MpregConsumer(queue = "a", group = "json")
        public void json(JsonValue json) {
            seen.add(json);
        }

        @MpregConsumer(queue = "a", group = "text")
        public void text(String json) {
            seen.add(json);
        }

        @MpregConsumer(queue = "a", group = "raw")
        public void raw(Payload payload) {
            seen.add(payload);
        }
    }

    @Test
    @MpregTest(beans = Fitting.class)
    void otherViewsOfAValueAreNoMistake(Fitting bean, TestNode node) {
        bean.sender.send(new Order("eu"));
        node.settle();

        assertThat(bean.seen).hasSize(5);
    }
}
