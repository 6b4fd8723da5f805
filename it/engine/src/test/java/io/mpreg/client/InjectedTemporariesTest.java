package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class InjectedTemporariesTest {

    @Test
    @MpregTest
    void theInjectedClientBindsAndConsumesItsTemporaryQueue(TestNode node) {
        QueueClient queues = node.client().queues();
        List<Integer> got = new CopyOnWriteArrayList<>();
        try (TemporaryQueue queue = queues.createTemporary(QueueType.FIFO)) {
            queues.bind(QueueBinding.of(queue.name(), "news.#").all(true));
            node.client().topics().publish("news.today", 1);
            queues.consume(queue.name(), Integer.class, one -> got.add(one.body()));
            node.settle();
        }
        assertThat(got).containsExactly(1);
        assertThat(queues.list()).noneMatch(TemporaryQueue::isTemporary);
    }
}
