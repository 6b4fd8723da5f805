package io.mpreg.engine.queue.cluster.consume;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalDelivery;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.wire.bin.BinaryReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of one other member at this node's queues.
 *
 * <p><b>Threads.</b> Thread-safe. The member's requests are handled in order, on a worker.
 */
final class ServedMember {
    private static final CompletableFuture<Boolean> YES = CompletableFuture.completedFuture(true);
    private static final CompletableFuture<Boolean> NO = CompletableFuture.completedFuture(false);
    private final OwnerContext context;
    private final QueueDirectory directory;
    private final LongAdder dropped;
    private final ConsumerChannel channel;
    private final SerialLoop serial;
    private final Map<Long, ServedConsumer> consumers = new HashMap<>();

    /** Consecutive acknowledgements of one queue, which share a step and a write. */
    private final List<Ack> acks = new ArrayList<>();

    private record Ack(long ticket, LocalDelivery delivery) {}

    ServedMember(OwnerContext context, QueueDirectory directory, Member member, LongAdder dropped) {
        this.context = context;
        this.directory = directory;
        this.dropped = dropped;
        this.channel = new ConsumerChannel(context, member, FrameType.QUEUE_TO_CONSUMERS);
        this.serial = context.workers().loop();
    }

    void received(byte[] frame) {
        serial.execute(() -> handle(new BinaryReader(frame, 0, frame.length, null)));
    }

    /** Ends all consumers after a loss of frames, of which the member may not know. */
    void reset(ConsumerEnd how) {
        serial.execute(
                () -> {
                    consumers.values().forEach(served -> served.end(how, Long.MAX_VALUE));
                    consumers.clear();
                    channel.write(ConsumerChannel.RESET, 0, out -> {});
                });
    }

    /** Forgets the consumers that have ended and have nothing left to settle. */
    void tidy() {
        serial.execute(
                () ->
                        consumers
                                .values()
                                .removeIf(served -> served.consumer().isGone() && served.sweep()));
    }

    private void handle(BinaryReader in) {
        for (int entry = in.next(); entry >= 0; entry = in.next()) {
            long attachment = in.number();
            long ticket = in.number();
            ServedConsumer served = consumers.get(attachment);
            if (entry == ConsumerChannel.ACK && served != null) {
                gather(ticket, served.find(in.number(), true));
                continue;
            }
            acknowledge();
            try {
                if (entry == ConsumerChannel.ATTACH) {
                    answer(ticket, attach(attachment, in));
                } else {
                    answer(ticket, served == null ? NO : apply(entry, served, in));
                }
            } catch (RuntimeException e) {
                answer(ticket, false, e);
            }
        }
        acknowledge();
    }

    private CompletionStage<Boolean> attach(long attachment, BinaryReader in) {
        AttachRequest request = AttachRequest.FORM.fromBytes(in.sized());
        ConsumerSpec spec = request.spec();
        ClientContext client = context.client(request.caller());
        client.permissions().authorizeRead(Action.CONSUME, spec.queue());
        LiveQueue queue = directory.pin(spec.queue());
        if (queue == null) {
            return NO;
        }
        return queue.pins()
                .unpinAfter(
                        () -> {
                            ServedConsumer served =
                                    new ServedConsumer(channel, attachment, dropped);
                            served.attach(queue, request, client);
                            consumers.put(attachment, served);
                            return YES;
                        });
    }

    private static CompletionStage<Boolean> apply(
            int entry, ServedConsumer served, BinaryReader in) {
        if (entry == ConsumerChannel.DETACH) {
            served.end(ConsumerEnd.valueOf(in.text()), in.number());
            return YES;
        }
        if (entry == ConsumerChannel.CREDIT) {
            int credit = (int) in.number();
            if (credit <= 0) {
                return served.consumer().readAhead(~credit);
            }
            served.consumer().request(credit);
            return YES;
        }
        if (entry == ConsumerChannel.GRANT) {
            served.grant(in.number(), (int) in.number());
            return YES;
        }
        if (entry == ConsumerChannel.DRAIN) {
            served.drain(in.number());
            return YES;
        }
        LocalDelivery delivery = served.find(in.number(), entry == ConsumerChannel.NACK);
        if (delivery == null) {
            return NO;
        }
        if (entry == ConsumerChannel.PASSED) {
            delivery.passed();
            return YES;
        }
        Duration time = Duration.ofMillis(in.number());
        return switch (entry) {
            case ConsumerChannel.NACK ->
                    delivery.reject(
                            new Refusal(Refusal.Action.valueOf(in.text()), time, in.text()),
                            in.hasMoreFields()
                                    ? Optional.of(new ExceptionText(in.text(), in.text()))
                                    : Optional.empty());
            case ConsumerChannel.EXTEND -> delivery.extend(time);
            case ConsumerChannel.KEEP_ALIVE -> delivery.keepAlive(time);
            default -> NO;
        };
    }

    private void gather(long ticket, @Nullable LocalDelivery delivery) {
        if (delivery == null) {
            answer(ticket, NO);
            return;
        }
        if (!acks.isEmpty() && acks.get(0).delivery.consumer().live != delivery.consumer().live) {
            acknowledge();
        }
        acks.add(new Ack(ticket, delivery));
    }

    private void acknowledge() {
        if (acks.isEmpty()) {
            return;
        }
        List<Ack> run = List.copyOf(acks);
        acks.clear();
        BitSet settled = new BitSet(run.size());
        CompletableFuture.completedFuture(run.stream().map(Ack::delivery).toList())
                .thenCompose(
                        all ->
                                all.get(0)
                                        .consumer()
                                        .live
                                        .settlements()
                                        .acknowledge(all, settled, 0))
                .whenComplete(
                        (stored, failure) -> {
                            for (int i = 0; i < run.size(); i++) {
                                answer(run.get(i).ticket, settled.get(i), failure);
                            }
                        });
    }

    private void answer(long ticket, CompletionStage<Boolean> outcome) {
        outcome.whenComplete((value, failure) -> answer(ticket, failure == null && value, failure));
    }

    private void answer(long ticket, boolean value, @Nullable Throwable failure) {
        if (ticket == 0) {
            return;
        }
        if (failure == null) {
            channel.write(ConsumerChannel.ANSWER, ticket, out -> out.flag(value));
        } else {
            channel.write(ConsumerChannel.FAILURE, ticket, out -> ErrorCodec.write(out, failure));
        }
    }
}
