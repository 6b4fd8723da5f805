package io.mpreg.web.rest;

import io.mpreg.api.Payload;
import io.mpreg.engine.admin.spi.PendingResponse;
import io.mpreg.engine.admin.spi.ResponseChannel;
import io.mpreg.engine.admin.spi.RestResponse;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.System.Logger;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A suspended request. It has a thread of the server only while it writes.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class AsyncChannel implements ResponseChannel, AsyncListener {
    private static final Logger LOG = System.getLogger(AsyncChannel.class.getName());

    private final AsyncContext async;
    private final HttpServletRequest request;
    private final HttpServletResponse response;
    private final PendingResponse pending;

    /** Completes when the server has ended the request, which may drop a write that waits. */
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private volatile boolean probed;

    @FunctionalInterface
    private interface Write {
        void run() throws IOException;
    }

    private AsyncChannel(AsyncContext async, PendingResponse pending) {
        this.async = async;
        this.request = (HttpServletRequest) async.getRequest();
        this.response = (HttpServletResponse) async.getResponse();
        this.pending = pending;
    }

    /** Suspends a request until its response is ready. */
    static AsyncChannel start(HttpServletRequest request, PendingResponse pending) {
        AsyncContext async = request.startAsync();
        // Each wait has a limit in the node.
        async.setTimeout(0);
        AsyncChannel channel = new AsyncChannel(async, pending);
        async.addListener(channel);
        pending.sendTo(channel);
        return channel;
    }

    /** Ends the wait, so that the response follows soon. */
    void abandon() {
        pending.abandon();
    }

    CompletableFuture<?> ended() {
        return ended;
    }

    @Override
    public CompletionStage<Boolean> probe() {
        probed = true;
        return later(
                () -> {
                    response.setContentType(Payload.JSON);
                    flush(new byte[] {' '});
                },
                false);
    }

    @Override
    public CompletionStage<Boolean> send(RestResponse answer) {
        return later(
                () -> {
                    if (probed) {
                        flush(answer.body().bytes());
                    } else {
                        RestServlet.write(request, response, answer);
                    }
                },
                true);
    }

    /* Open Liberty's first flush only commits the response. */
    private void flush(byte[] bytes) throws IOException {
        ServletOutputStream out = response.getOutputStream();
        out.write(bytes);
        response.flushBuffer();
        out.flush();
    }

    private CompletionStage<Boolean> later(Write write, boolean last) {
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        try {
            async.start(() -> run(write, last, written));
        } catch (RuntimeException e) {
            LOG.log(Logger.Level.DEBUG, "the server has ended a waiting request", e);
            written.complete(false);
        }
        return written.applyToEither(ended, Function.identity());
    }

    private void run(Write write, boolean last, CompletableFuture<Boolean> written) {
        try {
            // The server reuses the objects of a request that has ended.
            if (!ended.isDone()) {
                write.run();
                written.complete(true);
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Logger.Level.DEBUG, "the client of a waiting request has gone", e);
        } finally {
            written.complete(false);
            if (last) {
                complete();
            }
        }
    }

    private void complete() {
        try {
            if (!ended.isDone()) {
                async.complete();
            }
        } catch (IllegalStateException e) {
            LOG.log(Logger.Level.DEBUG, "the server has ended a waiting request", e);
        }
    }

    @Override
    public void onComplete(AsyncEvent event) {
        ended.complete(false);
        pending.abandon();
    }

    @Override
    public void onError(AsyncEvent event) {
        complete();
    }

    @Override
    public void onTimeout(AsyncEvent event) {
        complete();
    }

    @Override
    public void onStartAsync(AsyncEvent event) {}
}
