package io.mpreg.engine.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.spi.ConsumerGauges;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.DeadLetterJob;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.queue.state.QueueState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * An operator's access to the queues that this node owns or leads, beyond the public API. Changes
 * and dead letters are checked against the operator's permissions. Thread-safe.
 */
public final class QueueAdministration {
    /**
     * A consumer.
     *
     * @param key unique in the queue; the id, unless several clients have chosen it
     */
    public record Attached(
            String key,
            String id,
            Caller caller,
            Optional<String> otherNode,
            ConsumerGauges gauges) {}

    /** A dead letter without its content. */
    public record Letter(Ulid id, DeadLetterCause cause) {}

    private final QueueEngine engine;
    private final LocalQueues client;

    QueueAdministration(QueueEngine engine, LocalQueues client) {
        this.engine = engine;
        this.client = client;
    }

    public QueueGauges gauges(String queue) {
        return engine.get(queue).call(QueueState::gauges);
    }

    /** Returns the user or application that made a queue; empty if there is none. */
    public String maker(String queue) {
        return engine.maker(queue);
    }

    /** Returns the patterns to which a queue is bound. */
    public List<String> patterns(String queue) {
        return engine.get(queue).bindings().all().stream()
                .flatMap(binding -> binding.patterns().stream())
                .toList();
    }

    /** Returns the consumers of a queue; none if it is gone. */
    public List<Attached> consumers(String queue) {
        LiveQueue live = engine.find(queue);
        List<Attached> all = new ArrayList<>();
        if (live != null) {
            byKey(live)
                    .forEach(
                            (key, consumer) ->
                                    all.add(
                                            new Attached(
                                                    key,
                                                    consumer.id(),
                                                    consumer.caller(),
                                                    consumer.otherNode(),
                                                    live.call(
                                                            state ->
                                                                    consumer.gauges(
                                                                            state.now())))));
        }
        return all;
    }

    /** Ends a consumer, and makes its unsettled deliveries ready. */
    public void disconnect(String queue, String key) {
        LocalConsumer found =
                byKey(client.own(queue)).entrySet().stream()
                        .filter(
                                one ->
                                        one.getKey().equals(key)
                                                || longKey(one.getValue()).equals(key))
                        .findFirst()
                        .orElseThrow(() -> MpregRequestException.notFound("consumer", key))
                        .getValue();
        found.disconnect();
    }

    private static Map<String, LocalConsumer> byKey(LiveQueue queue) {
        Map<String, LocalConsumer> all = new TreeMap<>();
        queue.consumers().stream()
                .collect(Collectors.groupingBy(LocalConsumer::id))
                .forEach(
                        (id, same) ->
                                same.forEach(
                                        one -> all.put(same.size() == 1 ? id : longKey(one), one)));
        return all;
    }

    private static String longKey(LocalConsumer consumer) {
        return consumer.id() + "~" + Integer.toHexString(System.identityHashCode(consumer));
    }

    /** Lists all dead letters without reading from the store. */
    public List<Letter> deadLetters(String queue) {
        return client
                .readable(queue)
                .call(state -> state.deadLetters().select(any -> true, Integer.MAX_VALUE))
                .stream()
                .map(dead -> new Letter(dead.copy().id(), dead.cause()))
                .toList();
    }

    /** Selects dead letters for a redrive. */
    public DeadLetterJob redrive(
            String queue, RedriveSpec spec, Predicate<DeadLetterCause> causes) {
        return client.redriving(queue, spec, causes);
    }

    /** Selects dead letters for removal. */
    public DeadLetterJob discard(
            String queue, RedriveSpec spec, Predicate<DeadLetterCause> causes) {
        return client.redriving(queue, spec, causes).discarding();
    }

    /** Returns the queues whose owner is away, or whose replicas have no leader. */
    public List<String> leaderless() {
        return engine.ownerless();
    }
}
