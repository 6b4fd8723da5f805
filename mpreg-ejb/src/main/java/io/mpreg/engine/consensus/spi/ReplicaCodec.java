package io.mpreg.engine.consensus.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** The field encoding of replicated data, on the disk and between nodes. */
public final class ReplicaCodec {
    private ReplicaCodec() {}

    public static byte[] write(Consumer<BinaryWriter> fields) {
        BinaryWriter out = new BinaryWriter().begin(0);
        fields.accept(out);
        return out.end().toBytes();
    }

    public static BinaryReader read(byte[] bytes) {
        return read(bytes, 0, bytes.length);
    }

    public static BinaryReader read(byte[] bytes, int offset, int length) {
        BinaryReader in = new BinaryReader(bytes, offset, offset + length, null);
        in.next();
        return in;
    }

    public static BinaryWriter putBytes(BinaryWriter out, byte[] bytes) {
        return out.number(bytes.length).rest(bytes);
    }

    public static byte[] bytes(BinaryReader in) {
        return in.bytes(in.number());
    }

    public static <T> void putList(
            BinaryWriter out, Collection<T> all, BiConsumer<T, BinaryWriter> each) {
        out.number(all.size());
        all.forEach(one -> each.accept(one, out));
    }

    public static <T> List<T> list(BinaryReader in, Function<BinaryReader, T> each) {
        List<T> all = new ArrayList<>();
        for (long i = in.number(); i > 0; i--) {
            all.add(each.apply(in));
        }
        return all;
    }

    /** Returns the failure for data in a format that this version does not know. */
    public static MpregException unknown(String what, int found) {
        return MpregException.of(
                ErrorCode.STORAGE_CORRUPT,
                "replicated data has the "
                        + what
                        + " "
                        + found
                        + ", which this node does not know; start the version of MPREG that wrote it");
    }
}
