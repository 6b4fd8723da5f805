package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.LeaseSink;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.NodeLease;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.bin.StreamMark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A consumer of a stream as a session attaches it, with or without blocks. */
public final class StreamTaker implements DeliverySink<NodeDelivery> {

    private final boolean takesBlocks;
    private final Consumer<Taken> listener;

    private StreamTaker(boolean takesBlocks, Consumer<Taken> listener) {
        this.takesBlocks = takesBlocks;
        this.listener = listener;
    }

    /** Attaches a consumer that takes blocks. */
    public static NodeConsumer attach(
            QueueClient client, ConsumerSpec spec, Consumer<Taken> listener) {
        return ((NodeQueueClient) client).attach(spec, false, new StreamTaker(true, listener));
    }

    /** Attaches a consumer, whose failures fail the test. */
    static NodeConsumer attach(
            QueueFixture node, ConsumerSpec spec, boolean takesBlocks, Consumer<Taken> listener) {
        Consumer<Taken> checked = taken -> node.check(() -> listener.accept(taken));
        return ((NodeQueueClient) node.client)
                .attach(spec, false, new StreamTaker(takesBlocks, checked));
    }

    /** All that a listener can tell about a delivery, apart from its id. */
    public record Seen(
            long offset,
            long epoch,
            long missed,
            int attempt,
            boolean redelivered,
            Optional<String> key,
            String content) {}

    /** A delivery that has come alone, or at a place of a lease. */
    public record Taken(
            Seen seen, @Nullable NodeDelivery single, @Nullable NodeLease lease, int place) {

        public long offset() {
            return seen.offset;
        }

        CompletionStage<Boolean> ack() {
            return ack(List.of(this)).getFirst();
        }

        /** Acknowledges deliveries; the neighbours from one lease make one call. */
        public static List<CompletionStage<Boolean>> ack(List<Taken> all) {
            List<CompletionStage<Boolean>> outcomes = new ArrayList<>();
            while (outcomes.size() < all.size()) {
                Taken first = all.get(outcomes.size());
                NodeLease lease = first.lease;
                if (lease == null) {
                    outcomes.add(Objects.requireNonNull(first.single).ack());
                    continue;
                }
                List<Taken> run =
                        all.stream()
                                .skip(outcomes.size())
                                .takeWhile(one -> lease.equals(one.lease))
                                .toList();
                BitSet places = new BitSet();
                run.forEach(one -> places.set(one.place));
                CompletionStage<BitSet> settled = lease.ack(places);
                run.forEach(one -> outcomes.add(settled.thenApply(done -> done.get(one.place))));
            }
            return outcomes;
        }

        CompletionStage<Boolean> nack(Refusal refusal) {
            return ask(delivery -> delivery.nack(refusal));
        }

        CompletionStage<Boolean> extend(Duration time) {
            return ask(delivery -> delivery.extend(time));
        }

        private CompletionStage<Boolean> ask(
                Function<NodeDelivery, CompletionStage<Boolean>> what) {
            BitSet own = new BitSet();
            own.set(place);
            return (lease == null ? Optional.ofNullable(single) : lease.expand(own).findAny())
                    .map(what)
                    .orElse(CompletableFuture.completedFuture(false));
        }
    }

    @Override
    public void onDelivery(NodeDelivery delivery) {
        Seen seen =
                new Seen(
                        delivery.offset().orElse(-1),
                        delivery.epoch(),
                        delivery.missed(),
                        delivery.attempt(),
                        delivery.redelivered(),
                        delivery.orderingKey(),
                        delivery.topic() + " " + delivery.headers() + delivery.payload().text());
        listener.accept(new Taken(seen, delivery, null, 0));
    }

    @Override
    public Optional<LeaseSink> leases() {
        return takesBlocks ? Optional.of(new LeaseSink(64 << 10, this::onLease)) : Optional.empty();
    }

    private void onLease(NodeLease lease, byte[] frame) {
        assertThat(frame).hasSizeLessThanOrEqualTo(64 << 10);
        BlockCodec.Block block = BlockCodec.block(BinaryReader.record(frame));
        for (QueueCodec.Pushed one : block.deliveries()) {
            StreamMark mark = Objects.requireNonNull(one.mark());
            Seen seen =
                    new Seen(
                            mark.offset(),
                            mark.epoch(),
                            mark.missed(),
                            one.attempt(),
                            one.marked(),
                            one.orderingKey(),
                            one.topic() + " " + one.headers() + one.payload().text());
            int place = (int) (block.numberOf(one) - lease.firstNumber());
            listener.accept(new Taken(seen, null, lease, place));
        }
    }
}
