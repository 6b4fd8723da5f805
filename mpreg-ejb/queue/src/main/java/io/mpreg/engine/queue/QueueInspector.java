package io.mpreg.engine.queue;

import io.mpreg.api.queue.QueueInfo;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.client.Standstill;
import io.mpreg.engine.queue.state.FlowReading;
import io.mpreg.engine.queue.state.QueueReadings;
import io.mpreg.engine.topic.QueueKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads the statistics of a queue, and the reason for which it stands. */
final class QueueInspector {
    private final LiveQueue queue;

    QueueInspector(LiveQueue queue) {
        this.queue = queue;
    }

    QueueInfo info(Optional<String> node) {
        List<String> replicas = queue.shared().store.replicas();
        long more = queue.recordDepth();
        return queue.call(
                state ->
                        new QueueInfo(
                                queue.name(),
                                queue.settings(),
                                QueueReadings.stats(state, more),
                                state.groups().isPaused(),
                                node,
                                replicas.stream().sorted().toList(),
                                QueueReadings.stream(state)));
    }

    /** Returns the reason for which the queue stands; with its messages if they are readable. */
    Standstill why(boolean readable) {
        FlowReading flow = queue.call(QueueReadings::flow);
        return new Diagnosis(
                        flow,
                        queue.settings(),
                        !QueueKind.of(queue.name()).isSubscription(),
                        readable,
                        Instant.ofEpochMilli(queue.shared().millis()))
                .standstill();
    }
}
