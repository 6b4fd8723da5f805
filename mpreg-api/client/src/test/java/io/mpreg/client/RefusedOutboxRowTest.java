package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A delivery of several requests lets no row pass one whose queue is unavailable. */
class RefusedOutboxRowTest {

    @ParameterizedTest
    @ValueSource(strings = {"MPREG-1503", "MPREG-1500"})
    void holdsBackTheLaterRowsForItsQueue(String code) throws Exception {
        DeferredOperations deferred = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        QueueMessage fillsARequest = QueueMessage.of("x".repeat(40_000));
        List<? extends DeferredOperation> rows =
                Stream.of("q", "q", "r").map(queue -> deferred.send(queue, fillsARequest)).toList();
        try (RawServer server = new RawServer();
                RemoteMpregClient client =
                        MpregClients.connect(RemoteOptions.to(server.url().toString()))) {
            server.accept();
            server.agree("mpreg.v1.json", new byte[0]);
            answer(server, "limits", Map.of());
            var refused = CompletableFuture.supplyAsync(() -> client.transactions().deliver(rows));

            answer(
                    server,
                    "refused",
                    List.of(Map.of("operation", rows.get(0).id().toString(), "code", code)));
            Fields next = answer(server, "refused", List.of());

            assertThat(next.objects("operations").get(0).text("target")).isEqualTo("r");
            assertThat(refused.get(30, TimeUnit.SECONDS))
                    .containsOnlyKeys(rows.get(0).id(), rows.get(1).id());
        }
    }

    /** Confirms the next request, and returns it. */
    private static Fields answer(RawServer server, String field, Object value) throws Exception {
        Fields request = new Fields((Map<?, ?>) Json.parse(server.next().payload()));
        server.raw(
                RawServer.frame(
                        0x81,
                        Json.write(Map.of("op", "ok", "id", request.text("id"), field, value))));
        return request;
    }
}
