package io.mpreg.engine.queue.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.history.QueueAudit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/** The load of a queue on a stream, whose offsets must hold the same messages on every leader. */
public final class StreamLoad extends QueueLoad {

    private static final String PADDING = "x".repeat(400);

    private final List<String> conflicts = new ArrayList<>();
    private final TreeMap<Long, Integer> numbers = new TreeMap<>();
    private final Map<Integer, Long> offsets = new HashMap<>();
    private final boolean trims;
    private long first;

    public StreamLoad(ReplicaSteps lab, String queue, boolean trims, Predicate<String> asleep) {
        super(lab, QueueSpec.builder(queue).retainBytes(trims ? 128 << 10 : 1 << 30), asleep);
        this.trims = trims;
        lab.queues("a").seek(queue, "", StreamPosition.FIRST);
    }

    @Override
    QueueMessage message(int number) {
        return QueueMessage.of(number).header("padding", PADDING);
    }

    @Override
    void confirmed(int number, SendReceipt receipt) {
        super.confirmed(number, receipt);
        seen(receipt.offset().orElse(-1), number);
    }

    @Override
    void delivered(Delivery<Integer> delivery) {
        super.delivered(delivery);
        seen(delivery.offset().orElse(-1), delivery.body());
    }

    private void seen(long offset, int number) {
        int known = numbers.computeIfAbsent(offset, any -> number);
        long place = offsets.computeIfAbsent(number, any -> offset);
        if (offset < 0 || known != number || place != offset) {
            conflicts.add(
                    "message %d at %d: it was at %d, and there was message %d"
                            .formatted(number, offset, place, known));
        }
    }

    @Override
    void judge(QueueAudit.Totals totals, ObjLongConsumer<String> report) {
        for (String node : lab.group(queue).nodes()) {
            if (lab.running().contains(node)) {
                lab.lead(queue, node);
                readAll(lab.queues(node));
            }
        }
        assertThat(conflicts).isEmpty();
        assertThat(List.of(trims ? 0 : totals.missing(), totals.back()))
                .as("%s", totals)
                .containsOnly(0L);
        report.accept("trimmed", first);
    }

    private void readAll(QueueClient queues) {
        StreamInfo info = queues.info(queue).orElseThrow().stream().orElseThrow();
        assertThat(info.firstOffset()).isGreaterThanOrEqualTo(first);
        assertThat(info.nextOffset()).isGreaterThan(numbers.lastKey());
        assertThat(info.damagedFiles()).isEmpty();
        first = info.firstOffset();
        for (long offset = first; offset < info.nextOffset(); ) {
            List<StreamMessage> page =
                    queues.read(queue, StreamPosition.offset(offset), 500).messages();
            assertThat(page).isNotEmpty();
            for (StreamMessage one : page) {
                assertThat(one.offset()).isEqualTo(offset++);
                seen(
                        one.offset(),
                        Integer.parseInt(
                                new String(one.payload().bytes(), StandardCharsets.UTF_8)));
            }
        }
    }
}
