package io.mpreg.engine.queue;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.RoutedReceipt;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueEvents;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.topic.TopicName;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The checked sends that go to other clusters. A receipt names their link queues.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ExportedSends {

    private final Predicate<String> hasQueue;
    private final TopicSender topics;
    private volatile QueueExport port = QueueExport.NONE;

    ExportedSends(QueuePlacement placement, TopicSender topics) {
        this.hasQueue = placement::exists;
        this.topics = topics;
    }

    void connect(QueueExport export) {
        port = export;
    }

    QueueExport port() {
        return port;
    }

    /** Returns the link queue for a send to a queue, or that queue if the send stays. */
    String destination(Caller sender, String queue, QueueMessage message) {
        List<String> links =
                port.divert(sender, queue, Optional.empty(), message.headers(), hasQueue)
                        .linkQueues();
        if (links.isEmpty()) {
            return queue;
        }
        QueueArguments.check(queue);
        return links.get(0);
    }

    CompletableFuture<SendReceipt> send(
            String link,
            String name,
            Optional<SendStrategy> strategy,
            QueueMessage message,
            MessageContent content) {
        return port.store(link, port.entry(link, name, strategy, message, content), false);
    }

    /** Returns the queues and link queues that a send by topic would reach. */
    List<String> choose(
            Caller sender,
            SendStrategy strategy,
            int priority,
            Ulid id,
            MessageContent content,
            Supplier<List<String>> here) {
        QueueExport.Diversion way = divert(sender, strategy, priority, id, content);
        return Stream.concat(
                        way.here() ? here.get().stream() : Stream.empty(),
                        way.linkQueues().stream())
                .toList();
    }

    /** The part of a send by topic that goes to this cluster's queues. */
    interface LocalPart {

        /** Sends it, and is told whether no other cluster gets the message. */
        CompletableFuture<RoutedReceipt> send(boolean alone);
    }

    /** Sends by topic. If a queue or a link queue is known to be full, none gets the message. */
    CompletableFuture<RoutedReceipt> route(
            Caller sender,
            SendStrategy strategy,
            QueueMessage message,
            Ulid id,
            MessageContent content,
            LocalPart here) {
        QueueExport.Diversion way = divert(sender, strategy, message.priority(), id, content);
        boolean fansOut = way.linkQueues().size() > (way.here() ? 0 : 1);
        if (fansOut) {
            way.linkQueues().forEach(port::checkRoom);
        }
        CompletableFuture<RoutedReceipt> all =
                way.here()
                        ? here.send(!fansOut)
                        : CompletableFuture.completedFuture(
                                new RoutedReceipt(
                                        id,
                                        QueueEvents.correlation(content, id).toString(),
                                        List.of(),
                                        List.of(),
                                        strategy));
        if (all.isCompletedExceptionally()) {
            return all;
        }
        for (String link : way.linkQueues()) {
            all =
                    all.thenCombine(
                            port.store(
                                    link,
                                    port.entry(
                                            link,
                                            content.topic().orElseThrow(),
                                            Optional.of(strategy),
                                            message.messageId(id),
                                            content),
                                    fansOut),
                            (before, sent) ->
                                    new RoutedReceipt(
                                            id,
                                            before.correlationId(),
                                            Stream.concat(before.queues().stream(), Stream.of(link))
                                                    .toList(),
                                            before.matchedPatterns(),
                                            strategy,
                                            false,
                                            before.routingTime()));
        }
        return all;
    }

    private QueueExport.Diversion divert(
            Caller sender, SendStrategy strategy, int priority, Ulid id, MessageContent content) {
        return port.divert(
                sender,
                content.topic().orElseThrow(),
                Optional.of(strategy),
                content.headers(),
                topic ->
                        !topics.candidates(TopicName.of(topic), id, priority, content.headers())
                                .isEmpty());
    }
}
