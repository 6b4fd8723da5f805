package io.mpreg.client.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.link.Link;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.LinkTerms;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.PublishCodec;
import io.mpreg.wire.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The window of unconfirmed requests, and the replies that free it. */
class UnconfirmedRequestsTest {

    private final UnconfirmedRequests requests = new UnconfirmedRequests("a node");
    private final ClientThreads threads = ClientThreads.own();
    private final FrameDispatcher replies =
            new FrameDispatcher(
                    new PendingRequests(10, threads),
                    requests,
                    PushHandler.NONE,
                    new LeaderFollower(threads),
                    "a node",
                    () -> true);
    private final List<String> ids = new ArrayList<>();
    private final Link link =
            new Link() {
                private boolean closed;

                @Override
                public void send(byte[] frame) {
                    if (closed) {
                        throw ClientFailures.unavailable("closed");
                    }
                    ids.add(Fields.of(Json.parse(frame)).text("id"));
                }

                @Override
                public void close() {
                    closed = true;
                }
            };

    private LinkTerms terms = LinkTerms.NONE;

    @AfterEach
    void stop() {
        threads.close();
    }

    private int fill(int bytes) {
        int sent = 0;
        while (requests.send(Request.op("publish"), bytes, link, terms)) {
            sent++;
        }
        return sent;
    }

    private void reply(String op, int index) {
        replies.frame(
                Json.write(
                        Map.of(
                                "op",
                                op,
                                "id",
                                ids.get(index),
                                "code",
                                ErrorCode.FORBIDDEN.id(),
                                "message",
                                "not yours")));
    }

    @Test
    void everyFormOfReplyFreesTheWindow() {
        assertThat(fill(10)).isEqualTo(4096);
        long first = Long.parseLong(ids.get(0), Character.MAX_RADIX);
        PublishReceipt receipt = new PublishReceipt(new Ulid(1, 1), Optional.empty(), 1);
        BinaryWriter out = new BinaryWriter();
        PublishCodec.published(out, first, receipt, 64);
        PublishCodec.published(out, first + 64, receipt);
        PublishCodec.published(out, 7, receipt, 9);

        replies.binary(out.array(), 0, out.size());
        reply("ok", 65);

        assertThat(fill(10)).isEqualTo(66);
    }

    @Test
    void halfOfTheNodesLimitIsLeftToOtherRequests() {
        terms = new LinkTerms(Set.of(), 0, Long.MAX_VALUE, 100);

        assertThat(fill(10)).isEqualTo(50);
    }

    @Test
    void largeRequestsHaveASmallWindow() {
        assertThat(fill(1 << 20)).isEqualTo(8);
    }

    @Test
    void aRequestThatTheLinkRefusesIsLeftToTheCaller() {
        link.close();

        assertThat(fill(10)).isZero();
        assertThat(requests.open()).isZero();
    }

    @Test
    void refusalsAndLossesAreLogged() {
        Logger log = Logger.getLogger(UnconfirmedRequests.class.getName());
        List<String> lines = new ArrayList<>();
        log.setFilter(line -> !lines.add(new SimpleFormatter().formatMessage(line)));
        try {
            fill(1 << 20);
            IntStream.range(0, 5).forEach(i -> reply("error", i));
            requests.linkLost();
        } finally {
            log.setFilter(null);
        }

        assertThat(lines).hasSize(4);
        assertThat(lines.get(2))
                .contains("4 on this connection", "not yours", ErrorCode.FORBIDDEN.id());
        assertThat(lines.get(3)).startsWith("up to 3 ");
    }
}
