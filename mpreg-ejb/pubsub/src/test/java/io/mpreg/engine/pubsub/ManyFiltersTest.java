package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.Priority;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.pubsub.ExchangeFixture.Inbox;
import io.mpreg.engine.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Topics with enough filters for an index. */
class ManyFiltersTest {
    private static final List<String> CONDITIONS =
            List.of(
                    "a = '1'",
                    "a = 1",
                    "1.0 = a",
                    "a = -0.0",
                    "a = TRUE",
                    "a <> '1'",
                    "NOT a = '1'",
                    "(b = 'x') = FALSE",
                    "b IN ('x', '1')",
                    "b NOT IN ('x')",
                    "a > 0",
                    "a = b",
                    "b IS NULL",
                    "JMSCorrelationID = 'x'",
                    "JMSPriority = 4",
                    "JMSTimestamp > 5",
                    "JMSMessageID NOT LIKE 'ID:00000000000%'");
    private static final List<Object> VALUES = List.of("1", "x", 1, 1L, 1.0f, 0, true);

    private final ExchangeFixture node = new ExchangeFixture();
    private final TopicClient client = node.client();

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 14, 200})
    void eachSubscriberGetsWhatItWouldGetAlone(int subscribers) {
        Random random = new Random(subscribers);
        List<Inbox> together = new ArrayList<>();
        List<Inbox> alone = new ArrayList<>();
        for (int i = 0; i < subscribers; i++) {
            String selector =
                    any(CONDITIONS, random)
                            + (random.nextBoolean()
                                    ? ""
                                    : any(List.of(" AND ", " OR "), random)
                                            + any(CONDITIONS, random));
            Map<String, String> filter = random.nextInt(4) == 0 ? Map.of("b", "1") : Map.of();
            together.add(new Inbox());
            alone.add(new Inbox());
            together.get(i)
                    .on(client, SubscriptionSpec.of("all").selector(selector).filter(filter));
            alone.get(i)
                    .on(client, SubscriptionSpec.of("one." + i).selector(selector).filter(filter));
        }

        for (int n = 0; n < 60; n++) {
            Headers headers =
                    Headers.ofTyped(
                            Map.of(
                                    "a",
                                    any(VALUES, random),
                                    any(List.of("b", "b", "JMSCorrelationID"), random),
                                    any(VALUES, random)));
            Priority priority = any(List.of(Priority.values()), random);
            int matched = 0;
            for (int i = 0; i < subscribers; i++) {
                matched +=
                        client.publish(
                                        Publication.on("one." + i)
                                                .payload("m" + n)
                                                .headers(headers)
                                                .priority(priority))
                                .matched();
            }
            assertThat(
                            client.publish(
                                            Publication.on("all")
                                                    .payload("m" + n)
                                                    .headers(headers)
                                                    .priority(priority))
                                    .matched())
                    .isEqualTo(matched);
            node.settle();
        }

        assertThat(together.stream().map(Inbox::bodies).toList())
                .isEqualTo(alone.stream().map(Inbox::bodies).toList())
                .anyMatch(bodies -> !bodies.isEmpty());
    }

    private void crowd(String condition) {
        for (int i = 0; i < 20; i++) {
            new Inbox().on(client, SubscriptionSpec.of("t").selector(condition + " 'c" + i + "'"));
        }
    }

    private void publish(String customer) {
        client.publish(Publication.on("t").payload(customer).header("customer", customer));
    }

    @Test
    void aNewSelectorOfASubscriptionActsAtOnce() {
        crowd("customer =");
        Inbox inbox = new Inbox();
        for (String customer : List.of("old", "new")) {
            inbox.on(
                    client,
                    SubscriptionSpec.of("t").id("s").selector("customer = '" + customer + "'"));
            publish("old");
            publish("new");
            node.settle();
        }

        assertThat(inbox.bodies()).containsExactly("old", "new");
    }

    @Test
    void aBurstReleasesTheLockForFiltersThatNoIndexServesAndKeepsItsOrder() {
        crowd("customer LIKE");
        publish("first");
        Inbox inbox = new Inbox();
        inbox.on(client, SubscriptionSpec.of("t").selector("customer LIKE 'x%'"));
        node.settle();

        node.exchange.burst().begin();
        publish("x1");
        publish("y");
        assertThat(node.tasks).as("deliveries, which begin when the lock is released").isNotEmpty();
        publish("x2");
        assertThat(node.exchange.burst().end()).isEmpty();

        node.settle();
        assertThat(inbox.bodies()).containsExactly("x1", "x2");
    }

    private int visited(String customer) {
        return node.router
                .prepare(TopicName.of("t"), Priority.NORMAL)
                .candidates(Priority.NORMAL, Headers.NONE.with("customer", customer))
                .size();
    }

    private static SubscriptionSpec member(String group, String customer) {
        return SubscriptionSpec.of("t")
                .group(group, GroupChoice.ROUND_ROBIN)
                .selector("customer = '" + customer + "'");
    }

    @Test
    void aMessageVisitsOnlyTheGroupsThatSelectIt() {
        for (int i = 0; i < 40; i++) {
            new Inbox().on(client, member("g" + i / 2, "c" + i / 2));
        }
        assertThat(visited("c7")).isOne();

        Inbox other = new Inbox();
        other.on(client, member("g1", "c7").id("other"));
        publish("c7");
        node.settle();
        assertThat(other.bodies()).containsExactly("c7");

        other.on(client, member("g1", "c1").id("other"));
        assertThat(visited("c7")).isOne();
    }

    @Test
    void aSelectorOnTheTimeIsFoundByItsRequiredValue() {
        crowd("JMSTimestamp > 5 AND customer =");

        assertThat(visited("c7")).isOne();
    }

    @Test
    void aRouteThatWasComputedOutsideTheLockIsNoCacheHit() {
        crowd("customer =");
        publish("c1");
        long before = node.router.statistics().cacheHits();

        client.publish("another", "first");
        assertThat(node.router.statistics().cacheHits()).isEqualTo(before);
        client.publish("another", "second");
        assertThat(node.router.statistics().cacheHits()).isEqualTo(before + 1);
    }
}
