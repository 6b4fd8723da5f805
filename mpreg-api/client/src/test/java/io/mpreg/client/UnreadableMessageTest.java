package io.mpreg.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** An unreadable message made the client lose the other messages of its frame. */
class UnreadableMessageTest {

    private static final int TIMEOUT_S = 30;
    private static final String RECEIPT =
            "\"messageId\":\"01ARZ3NDEKTSV4RRFFQ69G5FAV\",\"matched\":1}";

    @Test
    void failsAlone() throws Exception {
        try (RawServer server = new RawServer();
                RemoteMpregClient client =
                        MpregClients.connect(RemoteOptions.to(server.url().toString()))) {
            List<CompletionStage<PublishReceipt>> replies = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                replies.add(client.topics().publishAsync(Publication.on("a.b").payload(i)));
            }
            server.accept();
            server.agree("mpreg.v1.json", new byte[0]);
            List<String> ids = requests(server, 1);
            answer(server, "{\"op\":\"ok\",\"id\":\"" + ids.get(0) + "\"}");
            ids = requests(server, 3);
            answer(
                    server,
                    "[{\"op\":\"ok\",\"id\":\""
                            + ids.get(0)
                            + "\","
                            + RECEIPT
                            + ",{\"op\":\"ok\",\"x\":"
                            + "[".repeat(200)
                            + "]".repeat(200)
                            + ",\"id\":\""
                            + ids.get(1)
                            + "\","
                            + RECEIPT
                            + ",{\"op\":\"ok\",\"id\":\""
                            + ids.get(2)
                            + "\","
                            + RECEIPT
                            + "]");
            assertThat(get(replies.get(0)).matched()).isEqualTo(1);
            assertThat(get(replies.get(2)).matched()).isEqualTo(1);
            assertThatThrownBy(() -> get(replies.get(1)))
                    .cause()
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.PROTOCOL));
        }
    }

    private static PublishReceipt get(CompletionStage<PublishReceipt> reply) throws Exception {
        return reply.toCompletableFuture().get(TIMEOUT_S, TimeUnit.SECONDS);
    }

    private static void answer(RawServer server, String text) throws IOException {
        server.raw(RawServer.frame(0x81, text.getBytes(UTF_8)));
    }

    /* Returns the ids of the next requests, in their order. */
    private static List<String> requests(RawServer server, int count) throws IOException {
        List<String> ids = new ArrayList<>();
        while (ids.size() < count) {
            Object frame = Json.parse(server.next().payload());
            for (Object one : frame instanceof List<?> several ? several : List.of(frame)) {
                ids.add(new Fields((Map<?, ?>) one).text("id"));
            }
        }
        return ids;
    }
}
