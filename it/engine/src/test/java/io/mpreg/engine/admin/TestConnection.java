package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.admin.spi.PendingResponse;
import io.mpreg.engine.admin.spi.ResponseChannel;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.wire.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The connection of a request that is answered later. */
final class TestConnection implements ResponseChannel {
    final CompletableFuture<RestResponse> response = new CompletableFuture<>();
    private final Optional<PendingResponse> pending;

    /** The writes that still succeed. */
    private int writes = Integer.MAX_VALUE;

    TestConnection(RestResponse first) {
        pending = first.pending();
        pending.ifPresentOrElse(later -> later.sendTo(this), () -> response.complete(first));
    }

    /** Closes the client's side, which the server does not report. One more write succeeds. */
    void close() {
        writes = 1;
    }

    /** Lets the server report the end of the connection. */
    void abandon() {
        writes = 0;
        pending.orElseThrow().abandon();
    }

    boolean isWaiting() {
        return !response.isDone();
    }

    int status() {
        assertThat(response).isDone();
        return response.join().status();
    }

    /** Returns the messages of an answered poll. */
    List<RestObject> messages() {
        assertThat(status()).as("%s", response.join().body()).isEqualTo(200);
        return RestObject.of(Json.message(response.join().body().bytes())).rows("messages");
    }

    @Override
    public CompletionStage<Boolean> probe() {
        return CompletableFuture.completedFuture(writes-- > 0);
    }

    @Override
    public CompletionStage<Boolean> send(RestResponse answer) {
        assertThat(response.complete(answer)).as("the first response").isTrue();
        return probe();
    }
}
