package io.mpreg.engine.admin.inquiry;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.engine.admin.spi.PendingResponse;
import io.mpreg.engine.admin.spi.ResponseChannel;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.traffic.TrafficMeter;
import io.mpreg.wire.json.Json;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The answer of a route that holds no thread while it waits.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param op the operation of the protocol whose errors it has
 * @param work the work, which is cancelled if the client leaves or the server stops
 * @param reply sends the result of the work
 */
public record LaterAnswer<T>(
        Inquiry in, String op, CompletableFuture<T> work, BiConsumer<T, ResponseChannel> reply)
        implements PendingResponse {

    /** Returns the row of a route whose work yields its body. */
    public static <T> Row of(
            Inquiry in, String op, CompletableFuture<T> work, Function<T, Row> body) {
        return new LaterAnswer<>(
                        in, op, work, (result, channel) -> channel.send(ok(body.apply(result))))
                .row();
    }

    /** Returns a response with the status 200. */
    public static RestResponse ok(Row body) {
        return new RestResponse(200, Map.of(), Payload.json(Json.write(body)));
    }

    /** Returns the row that a route answers in place of its body. */
    public Row row() {
        return new Row().with("response", RestResponse.later(this));
    }

    @Override
    public void sendTo(ResponseChannel channel) {
        ResponseChannel counted =
                new Counted(channel, in.node().traffic().shared(in.caller().source()));
        var unused =
                work.thenAccept(result -> reply.accept(result, counted))
                        .whenComplete(
                                (sent, failure) -> {
                                    if (failure != null) {
                                        counted.send(RestResponse.problem(error(failure)));
                                    }
                                });
    }

    private MpregException error(Throwable failure) {
        return work.isCancelled()
                ? MpregException.of(ErrorCode.UNAVAILABLE, "the server is stopping; try again")
                : in.detached().error(op, failure);
    }

    @Override
    public void abandon() {
        work.cancel(false);
    }

    private record Counted(ResponseChannel channel, TrafficMeter traffic)
            implements ResponseChannel {
        @Override
        public CompletionStage<Boolean> probe() {
            return channel.probe();
        }

        @Override
        public CompletionStage<Boolean> send(RestResponse response) {
            traffic.answered(1, response.status() >= 400);
            traffic.delivered(1, response.body().weight());
            return channel.send(response);
        }
    }
}
