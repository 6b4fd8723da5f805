package io.mpreg.network.fabric.jgroups;

import io.mpreg.network.fabric.mesh.MeshCodec;
import java.io.DataInput;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.BaseMessage;
import org.jgroups.BytesMessage;
import org.jgroups.Header;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.util.ByteArrayDataInputStream;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.Digest;
import org.jgroups.util.SeqnoList;
import org.jgroups.util.SizeStreamable;

/**
 * The form of a JGroups message on a link: broadcast mark, flags, headers, payload type and
 * payload.
 *
 * <p>JGroups' own form lets a peer name classes and send serialized objects; this one knows bytes
 * and the two objects that the stack needs. It has no addresses: the sender is the node that proved
 * itself on the link.
 */
final class GroupMessageCodec {
    private static final int BYTES = 0;
    private static final int SEQUENCE_NUMBERS = 1;
    private static final int DIGEST = 2;
    private static final int USUAL_HEAD = 48;

    private GroupMessageCodec() {}

    static byte[] encode(Message message) throws IOException {
        ByteArrayDataOutputStream out = new ByteArrayDataOutputStream(USUAL_HEAD, true);
        out.writeByte(MeshCodec.MESSAGE);
        out.writeBoolean(message.getDest() == null);
        out.writeShort(message.getFlags(false));
        for (Header header : ((BaseMessage) message).headers()) {
            if (header != null) {
                out.writeShort(header.getProtId());
                out.writeShort(header.getMagicId());
                header.writeTo(out);
            }
        }
        out.writeShort(0);
        if (message instanceof ObjectMessage) {
            SizeStreamable object = message.getObject();
            out.writeByte(object instanceof SeqnoList ? SEQUENCE_NUMBERS : DIGEST);
            object.writeTo(out);
            return Arrays.copyOf(out.buffer(), out.position());
        }
        out.writeByte(BYTES);
        byte[] frame = Arrays.copyOf(out.buffer(), out.position() + message.getLength());
        if (message.getLength() > 0) {
            System.arraycopy(
                    message.getArray(),
                    message.getOffset(),
                    frame,
                    out.position(),
                    message.getLength());
        }
        return frame;
    }

    /** Reads a message, which keeps no reference to the array. */
    static Message decode(Address from, Address to, byte[] array, int start, int end)
            throws IOException {
        try {
            ByteArrayDataInputStream in = new ByteArrayDataInputStream(array, start, end - start);
            boolean broadcast = in.readBoolean();
            short flags = in.readShort();
            List<Header> headers = new ArrayList<>(2);
            for (short protocol = in.readShort(); protocol != 0; protocol = in.readShort()) {
                Header header = ClassConfigurator.create(in.readShort());
                header.readFrom(in);
                headers.add(header.setProtId(protocol));
            }
            Message message =
                    switch (in.readByte()) {
                        case BYTES ->
                                in.position() == end
                                        ? new BytesMessage()
                                        : new BytesMessage(
                                                null,
                                                Arrays.copyOfRange(array, in.position(), end));
                        case SEQUENCE_NUMBERS -> read(new SeqnoList(), in);
                        case DIGEST -> read(new Digest(), in);
                        default -> throw new ProtocolException("unknown type of payload");
                    };
            message.setFlag(flags, false);
            if (message.isFlagSet(Message.Flag.SERIALIZED)) {
                throw new ProtocolException("serialized objects are not accepted");
            }
            for (Header header : headers) {
                message.putHeader(header.getProtId(), header);
            }
            return message.setSrc(from).setDest(broadcast ? null : to);
        } catch (ClassNotFoundException | RuntimeException e) {
            throw new IOException("malformed message: " + e, e);
        }
    }

    private static Message read(SizeStreamable object, DataInput in)
            throws IOException, ClassNotFoundException {
        object.readFrom(in);
        return new ObjectMessage(null, object);
    }
}
