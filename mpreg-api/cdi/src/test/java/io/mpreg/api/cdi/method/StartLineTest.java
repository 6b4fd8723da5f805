package io.mpreg.api.cdi.method;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.LogLines;
import io.mpreg.api.cdi.Container;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import org.junit.jupiter.api.Test;

/** The line that says where the methods of an application run. */
class StartLineTest {

    @ApplicationScoped
    public static class Shop {
        @MpregSubscribe("orders.#")
        void plain(String order) {}

        @MpregSubscribe("orders.#")
        @SubscriptionOptions(durable = "kept", persistent = true)
        void durable(String order) {}

        @MpregSubscribe(value = "orders.#", group = "stock")
        void grouped(String order) {}

        @MpregSubscribe("orders.#")
        @SubscriptionOptions(durable = "billing", persistent = true)
        @SharedSubscription
        void shared(String order) {}

        void observed(@Observes @OnTopic("orders.#") String order) {}

        @MpregFunction("total")
        void total() {}

        @MpregConsumer(queue = "invoices")
        void bill(String order) {}

        @MpregConsumer(queue = "history")
        @MpregStream(retainTime = "1d")
        void archive(String order) {}
    }

    @Test
    void aStartingApplicationSaysWhereEachMethodRuns() {
        try (LogLines log = new LogLines()) {
            Container.of(Shop.class).close();

            assertThat(log.with("on every node"))
                    .containsExactly(
                            "application 'application' runs on every node: subscribers Shop.durable, Shop.plain; observer Shop.observed."
                                    + " Once in the cluster: function Shop.total; consumer Shop.bill; stream consumer Shop.archive;"
                                    + " grouped subscriber Shop.grouped; shared subscriber Shop.shared."
                                    + " A BROADCAST or QUORUM message reaches a consumer on every node");
        }
    }

    @Test
    void aHundredMethodsAreCountedAndOnlyTheFullLineNamesThemAll() {
        StartLine line = new StartLine("shop");
        for (int i = 100; i < 200; i++) {
            line.add(MethodRole.FUNCTION, "Prices.f" + i);
        }

        assertThat(line.brief())
                .isEqualTo(
                        "application 'shop' runs on every node: nothing. Once in the cluster: functions Prices.f100, Prices.f101, Prices.f102 and 97 more");
        assertThat(line.full()).contains("Prices.f150").endsWith("Prices.f199");
    }
}
