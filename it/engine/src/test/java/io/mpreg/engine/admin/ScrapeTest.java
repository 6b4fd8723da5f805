package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.metric.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ScrapeTest extends RestFixture {
    @BeforeEach
    void oneNode() {
        keys.put("mpreg.metrics.topics", "orders.#, prices.*");
        start("a");
    }

    @Test
    void aTemporaryQueueAddsNoSeries() {
        nodes.client("a").queues().createTemporary(QueueType.FIFO);
        assertThat(scrape().toString()).doesNotContain("mpreg.temporary.");
    }

    @Test
    void aCommittedReplyToATemporaryQueueOfAnotherNodeAddsNoSeries() {
        stop();
        start("b", "c");
        at = "b";
        String name = nodes.client("c").queues().createTemporary(QueueType.FIFO).name();
        var reply =
                new DeferredOperation.Send(
                        new Ulid(1, 1), name, QueueMessage.of(Payload.json("1")));
        nodes.client("b")
                .transactions()
                .execute(new Ulid(1, 0), new TransactionWork(List.of(reply), List.of()));
        assertThat(scrape()).noneMatch(line -> line.contains(name));
    }

    private void assertScraped(String... lines) {
        assertThat(scrape())
                .containsAll(
                        Stream.of(lines).map(line -> "mpreg_" + line.replace('\'', '"')).toList());
    }

    @Test
    void aQueueReportsEachStateAndTheTimeOfTheWork() {
        kill("q", "x");
        List<Delivery<Long>> held = new ArrayList<>();
        nodes.client("a")
                .queues()
                .<Long>consume(ConsumerSpec.of("q").prefetch(2), Long.class, held::add);
        for (int i = 0; i < 10; i++) {
            send(
                    200,
                    "POST /queues/q/messages {'payload':1,'delayMs':" + (i < 7 ? 0 : 60_000) + "}");
        }
        pass(300);
        nodes.await(held.get(0).ack());
        pass(10);
        assertScraped(
                "queue_messages{queue='q',state='ready'} 4",
                "queue_messages{queue='q',state='unacknowledged'} 2",
                "queue_messages{queue='q',state='delayed'} 3",
                "queue_messages{queue='q',state='dead'} 1",
                "queue_sent_total{queue='q'} 11",
                "queue_work_seconds_bucket{queue='q',le='0.25'} 0",
                "queue_work_seconds_bucket{queue='q',le='0.5'} 1",
                "queue_work_seconds_bucket{queue='q',le='+Inf'} 1");
    }

    @Test
    void topicsAreCountedOnlyByTheNamedPatterns() {
        connect(
                "a",
                "'op':'subscribe','patterns':['#']",
                "'op':'subscribe','patterns':['orders.*'],'credit':0,'onSlow':'COALESCE','keyHeader':'k'");
        for (String topic : List.of("orders.eu", "orders.eu", "news")) {
            send(200, "POST /topics/" + topic + "/messages {'payload':1,'headers':{'k':'v'}}");
        }
        pass(100);
        assertScraped(
                "topic_published_total 3",
                "topic_published_total{pattern='orders.#'} 2",
                "topic_delivered_total{pattern='orders.#'} 2",
                "topic_published_total{pattern='prices.*'} 0",
                "topic_dropped_total{pattern='orders.#',reason='coalesced'} 1");
        assertThat(only("/drops")).containsEntry("topic", "orders.eu");
    }

    @Test
    void callsAndReadsAreCountedByOutcome() {
        connect(
                "a",
                "'op':'rpc.call','commands':[{'name':'x','function':'mpreg.fail','args':['no']}]",
                "'op':'cache.put','region':'r','key':'k','value':1",
                "'op':'cache.get','region':'r','key':'k'");
        get("/regions/r/entries/k");
        assertScraped(
                "rpc_calls_total{function='mpreg.fail',outcome='failed'} 1",
                "cache_requests_total{region='r',result='hit'} 1",
                "cache_entries{region='r'} 1",
                "connections{kind='client'} 1");
    }

    @Test
    void valuesBeyondTheLimitAreSummedAndDisplaceNoSeries() {
        List<String> names =
                new ArrayList<>(IntStream.range(0, 1_002).mapToObj(i -> "q" + i).toList());
        nodes.node("a")
                .metrics()
                .add(
                        out ->
                                names.forEach(
                                        name -> {
                                            out.value(Metric.QUEUE_SENT, 1, name);
                                            out.value(Metric.QUEUE_OLDEST_SECONDS, 1.5, name);
                                            out.value(Metric.STREAM_MISSED, 1, name, "g" + name);
                                        }));
        assertScraped(
                "queue_sent_total{queue='other'} 2",
                "queue_oldest_seconds{queue='other'} 1.5",
                "stream_missed_total{queue='other',group='(other)'} 2");
        names.add(0, "new");
        assertScraped("queue_sent_total{queue='other'} 3", "queue_sent_total{queue='q999'} 1");
    }
}
