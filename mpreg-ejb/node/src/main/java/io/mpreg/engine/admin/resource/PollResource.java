package io.mpreg.engine.admin.resource;

import io.mpreg.api.declaration.DurableReceiver;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.LaterAnswer;
import io.mpreg.engine.admin.inquiry.RouteTable;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.spi.ResponseChannel;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.session.spi.PollAnswer;
import io.mpreg.engine.session.spi.PollSpec;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.wire.Fields;
import io.mpreg.wire.queue.ConsumerForms;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The long poll of a worker. */
final class PollResource {
    /** The longest wait, which ends before the timeouts of usual proxies and clients. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);

    /** The wait after which a worker may well have gone. */
    private static final Duration LONG_WAIT = Duration.ofMillis(100);

    /** The time in which a closed connection in the local network answers a probe with a reset. */
    private static final Duration RESET_TIME = Duration.ofMillis(5);

    private final Platform platform;
    private final Scheduler workers;

    private PollResource(Platform platform, Scheduler workers) {
        this.platform = platform;
        this.workers = workers;
    }

    static void addTo(RouteTable table, Platform platform, Scheduler workers) {
        table.add("POST /queues/{queue}/receive", new PollResource(platform, workers)::receive);
    }

    private Row receive(Inquiry in) {
        long began = platform.clock().nanos();
        String op = ConsumerForms.PULL.name();
        return new LaterAnswer<>(
                        in,
                        op,
                        in.perform(op, request -> poll(in, request)),
                        (answer, channel) ->
                                send(answer, channel, platform.clock().nanos() - began))
                .row();
    }

    private static CompletableFuture<PollAnswer> poll(Inquiry in, Fields request) {
        PollSpec spec = spec(request);
        if (request.flag("declare")) {
            ConsumerSpec consumer = spec.consumer();
            in.client()
                    .declarations()
                    .declare(DurableReceiver.group(consumer.queue(), consumer.group().orElse("")));
        }
        return in.detached().poll(spec);
    }

    private static PollSpec spec(Fields request) {
        long max = request.has("max") ? request.whole("max") : 1;
        if (max < 1 || max > PullConsumer.MAX_TAKE) {
            throw request.invalid(
                    "max", "it must be from 1 to " + PullConsumer.MAX_TAKE + ", is " + max);
        }
        Duration wait = request.millis("waitMs");
        if (wait.compareTo(MAX_WAIT) > 0) {
            throw request.invalid(
                    "waitMs",
                    "it must be at most " + MAX_WAIT.toMillis() + "; poll again to wait longer");
        }
        return new PollSpec(
                ConsumerForms.PULL.request().read(request),
                request.flag(ConsumerForms.LONG_RETRIES, true),
                (int) max,
                wait,
                request.timeout("ackTimeoutMs"));
    }

    private void send(PollAnswer answer, ResponseChannel channel, long waitedNanos) {
        CompletionStage<Boolean> present =
                answer.messages().isEmpty() || waitedNanos < LONG_WAIT.toNanos()
                        ? CompletableFuture.completedFuture(true)
                        : isPresent(channel);
        present.thenAccept(
                isThere -> {
                    if (isThere) {
                        channel.send(response(answer.messages(), answer.truncated()))
                                .thenAccept(answer::sent);
                    } else {
                        answer.unseen();
                        channel.send(response(List.of(), false));
                    }
                });
    }

    private static RestResponse response(List<Map<String, Object>> messages, boolean truncated) {
        Row reply = new Row().with("messages", messages);
        return LaterAnswer.ok(truncated ? reply.with("truncated", true) : reply);
    }

    /*
     * No server tells a request that its client has left. Messages for such a poll would wait for
     * their timeout, and lose an attempt.
     */
    private CompletionStage<Boolean> isPresent(ResponseChannel channel) {
        return channel.probe()
                .thenCompose(first -> workers.pause(RESET_TIME))
                .thenCompose(over -> channel.probe());
    }
}
