package io.mpreg.network.fabric.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.cluster.spi.Greetings;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.network.fabric.proof.MemberCredentials;
import io.mpreg.network.fabric.proof.ProofSettings;
import io.mpreg.network.fabric.seed.Seed;
import io.mpreg.network.fabric.seed.SeedSource;
import io.mpreg.wire.ws.CloseCode;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The accepting side of a mesh, frame by frame and without sockets. */
class MeshTest {
    private static final URI URL = Seed.parse("127.0.0.1:1");

    private final VirtualTime time = new VirtualTime();
    private final List<Member> left = new ArrayList<>();
    private final List<Member> heard = new ArrayList<>();
    private final PeerIdentity caller =
            new PeerIdentity("c", new Member("b", 2), Seed.parse("127.0.0.1:2"), 0);
    private final List<String> greeted = new ArrayList<>();
    private final Greetings greetings =
            new Greetings() {
                @Override
                public byte[] greet(Member member) {
                    return member.node().getBytes(StandardCharsets.UTF_8);
                }

                @Override
                public void greeted(Member by, byte[] greeting) {
                    greeted.add(
                            by.node() + " greets " + new String(greeting, StandardCharsets.UTF_8));
                }
            };
    private MemberCredentials credentials;
    private Mesh mesh;

    @org.junit.jupiter.api.BeforeEach
    void start(@TempDir Path folder) throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef");
        credentials =
                MemberCredentials.load(
                        new ProofSettings(
                                List.of(secret),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Set.of()));
        DialPolicy offline =
                new DialPolicy() {
                    @Override
                    public void dial(Attempt attempt) throws IOException {
                        throw new IOException("offline");
                    }

                    @Override
                    public List<Seed> find(SeedSource source) {
                        return List.of();
                    }
                };
        mesh =
                new Mesh(
                        new MeshContext(
                                new PeerIdentity("c", new Member("a", 1), URL, 0),
                                credentials,
                                Duration.ofSeconds(5),
                                false,
                                offline,
                                new Platform(time, time, Runnable::run, Thread::new),
                                Runnable::run,
                                new MeshCounters(),
                                new AtomicReference<>(greetings),
                                new PeerReleases()),
                        List.of(),
                        Duration.ofSeconds(5));
        mesh.start(
                new Mesh.Listener() {
                    @Override
                    public void message(Member from, byte[] array, int start, int end) {
                        heard.add(from);
                    }

                    @Override
                    public void left(Member member) {
                        left.add(member);
                    }
                });
    }

    private final class Call implements Channel {
        final List<byte[]> answers = new ArrayList<>();
        final MeshHandshake handshake =
                new MeshHandshake(
                        caller, credentials.proofs(), time, greetings, new PeerReleases(), true);
        final FrameReceiver node = mesh.accept("test", this);
        int closed;
        boolean hasThreads;

        byte[] join() throws IOException {
            node.frame(handshake.challenge());
            handshake.readChallenge(answers.get(0));
            byte[] identity = handshake.identity(URL.toString());
            node.frame(identity);
            return identity;
        }

        String refusal() throws IOException {
            assertThat(closed).isEqualTo(CloseCode.POLICY);
            return PeerRefusedException.read(answers.get(answers.size() - 1)).reason();
        }

        @Override
        public void send(byte[] frame, Sent sent) {
            answers.add(frame);
            sent.sent();
        }

        @Override
        public void blockOn(Executor threads, LongSupplier nanos) {
            hasThreads = true;
        }

        @Override
        public void close(int code, String reason) {
            closed = code;
        }
    }

    @Test
    void aProofServesOnlyItsOwnHandshakeAndRole() throws IOException {
        Call first = new Call();
        byte[] identity = first.join();
        assertThat(first.handshake.readIdentity(first.answers.get(1)).peer().member().node())
                .isEqualTo("a");
        assertThatThrownBy(() -> first.handshake.readIdentity(identity))
                .hasMessageContaining("wrong secret");
        Call second = new Call();
        second.node.frame(first.handshake.challenge());
        second.node.frame(identity);
        assertThat(second.refusal()).contains("wrong secret");
    }

    @Test
    void aCallerIsGreetedWithoutALinkBack() throws IOException {
        Call call = new Call();
        call.join();
        call.handshake.readIdentity(call.answers.get(1));
        assertThat(greeted).containsExactly("a greets b");
    }

    @Test
    void nothingPassesBeforeTheProof() throws IOException {
        for (byte[] frame :
                new byte[][] {
                    {}, {MeshCodec.MESSAGE, 0}, {MeshCodec.GOODBYE}, {MeshCodec.CHALLENGE}
                }) {
            Call call = new Call();
            call.node.frame(frame);
            call.node.frame(frame);
            assertThat(call.refusal()).contains("not that of a node");
        }
        assertThat(heard).isEmpty();
        assertThat(left).isEmpty();
    }

    @Test
    void onlyTheLinkOfAProvenCallerMayBlockAThread() throws IOException {
        Call member = new Call();
        byte[] identity = member.join();
        Call stranger = new Call();
        stranger.node.frame(member.handshake.challenge());
        stranger.node.frame(identity);
        assertThat(member.hasThreads).isTrue();
        assertThat(stranger.hasThreads).isFalse();
    }

    @Test
    void aProvenCallerMaySayGoodbye() throws IOException {
        Call call = new Call();
        call.join();
        call.node.frame(new byte[] {MeshCodec.GOODBYE});
        assertThat(left).containsExactly(caller.member());
    }

    private static byte[] challenge(int version, int oldest) {
        return ByteBuffer.allocate(50)
                .put((byte) 3)
                .putShort((short) version)
                .putShort((short) oldest)
                .array();
    }

    /* Written out field by field, so that a change of version 3's layout fails here. */
    @Test
    void theNextVersionJoinsWithLongerFrames() throws Exception {
        Call call = new Call();
        call.node.frame(challenge(4, 3));
        byte[] claim =
                MeshCodec.of(
                        (byte) 4,
                        out -> {
                            out.writeUTF("c");
                            out.writeUTF("next");
                            out.writeLong(7);
                            out.writeUTF(caller.url().toString());
                            out.writeLong(0);
                            out.writeUTF(URL.toString());
                            out.writeUTF("a new field");
                        });
        byte[] proof =
                credentials
                        .proofs()
                        .get(0)
                        .prove(
                                MeshCodec.of(
                                        (byte) 4,
                                        out -> {
                                            out.writeUTF("mpreg fabric dialler");
                                            MeshCodec.writeBlock(out, challenge(4, 3));
                                            MeshCodec.writeBlock(out, call.answers.get(0));
                                            out.write(claim);
                                        }));
        call.node.frame(
                MeshCodec.of(
                        (byte) 4,
                        out -> {
                            MeshCodec.writeBlock(out, claim);
                            out.writeByte(1);
                            out.writeUTF("mpreg.cluster.secret-file");
                            MeshCodec.writeBlock(out, proof);
                            out.writeLong(0);
                        }));
        call.node.frame(new byte[] {99});
        assertThat(MeshCodec.readPeers(call.answers.get(2))).contains(caller.url());
        assertThat(call.closed).isZero();
    }

    @Test
    void aVersionThatHasDroppedThisOneIsToldSo() throws IOException {
        Call call = new Call();
        call.node.frame(challenge(5, 4));
        assertThat(call.refusal()).contains("3 to 3 and 4 to 5", "one release at a time");
    }

    @Test
    void silentCallersAreBoundedInNumberAndTime() {
        List<Call> calls = Stream.generate(Call::new).limit(Mesh.MAX_HANDSHAKES + 3).toList();
        assertThat(calls.stream().filter(call -> call.closed != 0))
                .containsExactlyElementsOf(calls.subList(0, 3));
        IntStream.range(0, 21).forEach(tick -> mesh.tick());
        assertThat(calls).allMatch(call -> call.closed != 0);
    }

    @Test
    void aNodeThatSaidGoodbyeIsNotDialledForAWhileAndADeadOneIsForgotten() {
        AddressBook book = new AddressBook(time, caller, Duration.ofSeconds(5));
        Seed seed = Seed.of(URL);
        book.add(seed);
        assertThat(book.takeDue(member -> false)).containsExactly(seed);
        book.answered(seed, new Member("a", 1));
        book.hasLeft(new Member("a", 1));
        book.ended(seed, true);
        time.advance(Duration.ofSeconds(4));
        assertThat(book.takeDue(member -> false)).isEmpty();
        book.hasCalled(URL);
        assertThat(book.takeDue(member -> false)).containsExactly(seed);
        time.advance(Duration.ofMinutes(10));
        assertThat(book.ended(seed, false)).isTrue();
    }

    @Test
    void aNodeThatSaidGoodbyeIsExcusedUntilItIsBackOrOverdue() {
        AddressBook book = new AddressBook(time, caller, Duration.ZERO);
        Seed seed = Seed.of(URL);
        book.add(seed);
        book.answered(seed, new Member("a", 1));
        book.hasLeft(new Member("a", 1));
        book.ended(seed, false);
        assertThat(book.isExcused(seed)).isTrue();
        book.answered(seed, new Member("a", 2));
        assertThat(book.isExcused(seed)).isFalse();
        book.hasLeft(new Member("a", 2));
        time.advance(Duration.ofMinutes(5));
        assertThat(book.isExcused(seed)).isFalse();
    }

    @Test
    void aStalledLinkIsBoundedAndReleasesItsSenderWhenItEnds() {
        LinkWriter writer =
                new LinkWriter(
                        new Channel() {
                            @Override
                            public void send(byte[] frame, Sent sent) {}

                            @Override
                            public void close(int code, String reason) {}
                        },
                        () -> {});
        byte[] half = new byte[LinkWriter.MAX_BYTES / 2];
        assertThat(Stream.of(half, half, half, half).map(writer::send))
                .containsExactly(true, true, true, false);
        AtomicBoolean released = new AtomicBoolean();
        writer.whenIdle(() -> released.set(true));
        assertThat(released).isFalse();
        writer.close();
        assertThat(released).isTrue();
    }
}
