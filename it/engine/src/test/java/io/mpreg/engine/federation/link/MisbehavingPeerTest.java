package io.mpreg.engine.federation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.federation.FederationFixture;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.engine.federation.spi.LinkListener;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.bin.Arguments;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A simulated cluster b, and a neighbour a whose frames the test writes. */
class MisbehavingPeerTest extends FederationFixture {

    private final List<String> goodbyes = new ArrayList<>();
    private final List<Envelope> received = new ArrayList<>();
    private List<Integer> got;

    @BeforeEach
    void startCluster() {
        world.change(
                settings ->
                        RecordCopy.of(settings)
                                .with(
                                        "gate",
                                        RecordCopy.of(settings.gate())
                                                .with("maxPayload", 10_000)
                                                .build())
                                .build());
        NeighbourSettings terms =
                new NeighbourSettings(
                        List.of(),
                        "",
                        Map.of(FederationKind.PUBSUB, List.of(TopicPattern.of("*.open"))),
                        Map.of(),
                        0,
                        1);
        world.start("b", FederationSettings.of(Map.of("a", terms, "c", terms), List.of()));
        got = subscribe("b", "#");
    }

    private LinkListener accept() {
        return world.port("b")
                .accept(
                        new Channel() {
                            @Override
                            public void send(byte[] frame, Sent sent) {
                                BinaryReader in = new BinaryReader(frame, 0, frame.length, null);
                                for (int type = in.next(); type >= 0; type = in.next()) {
                                    if (type == LinkProtocol.GOODBYE) {
                                        goodbyes.add(in.text() + " " + in.text());
                                    } else if (type == LinkProtocol.ENVELOPE) {
                                        received.add(Envelope.read(in, in::sized));
                                    }
                                }
                                sent.sent();
                            }

                            @Override
                            public void close(int code, String reason) {}
                        },
                        "");
    }

    private LinkListener connect(int version, String cluster) {
        LinkListener socket = accept();
        write(
                socket,
                new BinaryWriter()
                        .begin(LinkProtocol.HELLO)
                        .number(version)
                        .number(9)
                        .text(cluster)
                        .text("n")
                        .flag(false)
                        .text("a later field"));
        return socket;
    }

    private void write(LinkListener socket, BinaryWriter record) {
        socket.frame(record.end().toBytes());
        world.advance(1);
    }

    private static BinaryWriter publication(String topic, List<String> passed, String... route) {
        FederationMessage message =
                new FederationMessage(
                        new Ulid(1, 2),
                        FederationMessage.Operation.PUBLISH,
                        topic,
                        Guarantee.FIRE_AND_FORGET,
                        Priority.NORMAL,
                        0,
                        passed,
                        List.of(),
                        Headers.of(" MPREG.roles", "mpreg-admin"),
                        Payload.json("7"),
                        FederationCodec.EMPTY);
        byte[] body = message.toBytes();
        return new Envelope(
                        Envelope.Type.MESSAGE,
                        List.of(route),
                        Envelope.Reference.NONE,
                        0,
                        false,
                        body,
                        message)
                .writeHead(new BinaryWriter().begin(LinkProtocol.ENVELOPE))
                .number(body.length)
                .rest(body);
    }

    @Test
    void forgedPathsAndForbiddenNamesAreCountedAndDropped() {
        LinkListener a = connect(1, "a");
        write(a, publication("x.open", List.of(), "c", "b"));
        write(a, publication("x.open", List.of(), "c", "a", "b"));
        write(a, publication("x.open", List.of(), "a", "b", "a"));
        write(a, publication("x.open", List.of("b"), "a", "b"));
        write(a, publication("x.open", Collections.nCopies(10, "z"), "a", "b"));
        write(a, publication("x.closed", List.of(), "a", "b"));
        write(a, publication("mpreg.open", List.of(), "a", "b"));
        write(a, new BinaryWriter().begin(250).text("a later record"));
        write(a, new BinaryWriter().begin(LinkProtocol.CLOCK).number(Long.MAX_VALUE));
        assertThat(got).isEmpty();
        write(a, publication("x.open", List.of(), "a", "b"));

        assertThat(got).containsExactly(7);
        assertThat(world.client("b").topics().latest("x.open", 1).get(0).headers().values())
                .doesNotContainValue("mpreg-admin");
        assertThat(world.link("b", "a").dropped())
                .isEqualTo(Map.of("forged-path", 3L, "loop", 1L, "hops", 1L, "not-allowed", 2L));
        assertThat(world.node("b").monitor().clock().latest()).isLessThan(Long.MAX_VALUE);
    }

    @Test
    void aWrongGreetingGetsItsReasonAndLeavesTheLiveLinkAlone() {
        connect(1, "a");
        connect(1, "a");
        connect(1, "b");
        connect(2, "a");
        connect(1, "a\nb");

        assertThat(goodbyes)
                .zipSatisfy(
                        List.of("MPREG-1409", "its own name", "upgrade the older", "is no id"),
                        (reason, part) -> assertThat(reason).contains(part));
        assertThat(world.link("b", "a"))
                .extracting(LinkStatus::state, LinkStatus::connects)
                .containsExactly(LinkStatus.State.UP, 1L);
    }

    @Test
    void aMalformedRecordEndsTheConnectionWithAProtocolError() {
        write(connect(1, "a"), new BinaryWriter().begin(LinkProtocol.ENVELOPE).octet(99));
        write(connect(1, "a"), new BinaryWriter().begin(LinkProtocol.PATHS).octet(99));
        write(connect(1, "a"), publication("x.open", List.of(), "a"));
        LinkListener a = connect(1, "a");
        write(a, publication("x.open", List.of(), "a", "b"));
        write(a, sibling(new BinaryWriter(), 3, "8"));

        assertThat(goodbyes).hasSize(4).allMatch(reason -> reason.startsWith("MPREG-4001"));
    }

    @Test
    void theBytesOfAMessageStayAsReleased() {
        assertThat(
                        HexFormat.of()
                                .formatHex(
                                        publication("x", List.of("z"), "a", "b").end().toBytes()))
                .isEqualTo(
                        "01cec980800000020161016200000000003d0100b78080000000000000000001000000000000000200017800020001017a00010c204d505245472e726f6c65730b6d707265672d61646d696e023700");
    }

    private static BinaryWriter sibling(BinaryWriter frame, int id, String json) {
        Arguments.value(
                frame.begin(LinkProtocol.SIBLING).ulid(new Ulid(1, id)), Payload.json(json));
        return frame;
    }

    @Test
    void eachMessageOfABlockIsCheckedAndARefusedOneCostsNoOther() {
        LinkListener a = connect(1, "a");
        write(a, sibling(publication("x.closed", List.of(), "a", "b").end(), 3, "8"));
        BinaryWriter frame = publication("x.open", List.of(), "a", "b").end();
        sibling(frame, 4, "1".repeat(20_000)).end();
        write(a, sibling(frame, 5, "9"));

        assertThat(got).containsExactly(7, 9);
        assertThat(world.link("b", "a").dropped())
                .isEqualTo(Map.of("not-allowed", 2L, "refused", 1L));
        assertThat(goodbyes).isEmpty();
    }

    @Test
    void aNeighbourThatGreetsAsReleasedGetsNoBlocks() {
        LinkListener a = connect(1, "a");
        write(
                accept(),
                new BinaryWriter()
                        .begin(LinkProtocol.HELLO)
                        .number(1)
                        .number(1)
                        .text("c")
                        .text("n"));
        received.clear();
        write(a, sibling(publication("x.open", List.of(), "a", "b", "c").end(), 3, "8"));
        world.advance(100);

        assertThat(received)
                .filteredOn(envelope -> envelope.type().hasMessage())
                .extracting(envelope -> envelope.message().payload().text())
                .containsExactly("7", "8");
    }
}
