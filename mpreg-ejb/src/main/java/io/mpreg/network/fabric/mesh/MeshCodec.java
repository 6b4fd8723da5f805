package io.mpreg.network.fabric.mesh;

import io.mpreg.network.fabric.seed.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * The frames of a link, whose first byte is their kind. After the handshake unknown kinds are
 * skipped, and so are trailing bytes. Kind 1 is the padding of Open Liberty's streams.
 */
public final class MeshCodec {
    /** A message of JGroups. */
    public static final byte MESSAGE = 2;

    static final byte CHALLENGE = 3;
    static final byte IDENTITY = 4;
    static final byte REFUSAL = 5;
    static final byte PEERS = 6;
    static final byte KEEPALIVE = 7;
    static final byte GOODBYE = 8;

    private MeshCodec() {}

    /** The writer of a frame's fields. */
    interface Body {
        void write(DataOutput out) throws IOException;
    }

    static byte[] of(byte kind, Body body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(kind);
        try {
            body.write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Returns the fields of a frame, which must be of the given kind. */
    static DataInputStream open(byte kind, byte[] frame) throws ProtocolException {
        if (frame.length == 0 || frame[0] != kind) {
            throw new ProtocolException("a frame of kind " + kind + " was expected");
        }
        return new DataInputStream(new ByteArrayInputStream(frame, 1, frame.length - 1));
    }

    static void writeBlock(DataOutput out, byte[] block) throws IOException {
        out.writeShort(block.length);
        out.write(block);
    }

    static byte[] readBlock(DataInput in) throws IOException {
        byte[] block = new byte[in.readUnsignedShort()];
        in.readFully(block);
        return block;
    }

    static byte[] peers(List<URI> urls) {
        return of(
                PEERS,
                out -> {
                    out.writeShort(urls.size());
                    for (URI url : urls) {
                        out.writeUTF(url.toString());
                    }
                });
    }

    static List<URI> readPeers(byte[] frame) throws IOException {
        DataInput in = open(PEERS, frame);
        List<URI> urls = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            urls.add(Seed.parse(in.readUTF()));
        }
        return urls;
    }
}
