package io.mpreg.network.fabric.jgroups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.cluster.spi.Member;
import java.io.IOException;
import java.util.ArrayList;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.Version;
import org.jgroups.protocols.UnicastHeader3;
import org.jgroups.util.Digest;
import org.jgroups.util.MutableDigest;
import org.jgroups.util.SeqnoList;
import org.junit.jupiter.api.Test;

/** The form of JGroups' messages on a link. */
class GroupMessageCodecTest {
    private final MemberAddress a = new MemberAddress(new Member("a", 1));
    private final MemberAddress b = new MemberAddress(new Member("b", 2));

    private Message carried(Message message) throws IOException {
        byte[] frame = GroupMessageCodec.encode(message);
        return GroupMessageCodec.decode(a, b, frame, 1, frame.length);
    }

    @Test
    void theSenderIsTheProvenPeerWhateverTheMessageSays() throws IOException {
        Message read =
                carried(
                        new BytesMessage(b, new byte[] {1, 2, 3}, 1, 2)
                                .setSrc(b)
                                .setFlag(Message.Flag.OOB)
                                .putHeader(
                                        (short) 7,
                                        UnicastHeader3.createDataHeader(9, (short) 1, true)));
        assertThat(read.getSrc()).isEqualTo(a);
        assertThat(read.getArray()).containsExactly(2, 3);
        assertThat(read.isFlagSet(Message.Flag.OOB)).isTrue();
        assertThat(read.<UnicastHeader3>getHeader((short) 7).seqno()).isEqualTo(9);
    }

    @Test
    void theObjectsOfTheStackAreCarried() throws IOException {
        Digest digest =
                carried(new ObjectMessage(null, new MutableDigest(new Address[] {a}).set(a, 3, 4)))
                        .getObject();
        assertThat(digest.get(a)).containsExactly(3, 4);
        SeqnoList missing = carried(new ObjectMessage(b, new SeqnoList(8, 5).add(6))).getObject();
        assertThat(missing.getLast()).isEqualTo(6);
    }

    @Test
    void aSerializedObjectIsRefused() {
        assertThatThrownBy(() -> carried(new BytesMessage(b).setObject(new ArrayList<>())))
                .hasMessageContaining("serialized objects are not accepted");
    }

    @Test
    void aTruncatedMessageIsRefused() {
        assertThatThrownBy(() -> GroupMessageCodec.decode(a, b, new byte[9], 1, 4))
                .isInstanceOf(IOException.class);
    }

    @Test
    void theHeadersAreThoseOfFabricVersionOne() {
        assertThat(Version.printVersion())
                .as("another minor version may change JGroups' headers and break rolling upgrades")
                .startsWith("5.5.");
    }
}
