package io.mpreg.engine.federation.protocol;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.wire.bin.BinaryException;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.text.LogText;

/** The field formats that all records of federation share. A later version may append fields. */
public final class FederationCodec {

    public static final byte[] EMPTY = {};

    private static final int MAX_ID_LENGTH = 64;

    private FederationCodec() {}

    /** Reads the id of a cluster or node. */
    public static String id(BinaryReader in) {
        String id = in.name();
        if (!isId(id)) {
            throw new BinaryException("'" + LogText.of(id) + "' is no id of a cluster or node");
        }
        return id;
    }

    /** Returns whether a text has 1 to 64 letters, digits, {@code _} and {@code -}. */
    public static boolean isId(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > 'z' || !(Character.isLetterOrDigit(c) || c == '_' || c == '-')) {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= MAX_ID_LENGTH;
    }

    @SuppressWarnings("EnumOrdinal") // the order of the constants is part of the protocol
    public static void constant(BinaryWriter out, Enum<?> value) {
        out.octet(value.ordinal());
    }

    public static <E extends Enum<E>> E constant(BinaryReader in, E[] values) {
        int index = in.octet();
        if (index >= values.length) {
            throw new BinaryException(
                    "there is no " + values[0].getDeclaringClass().getSimpleName() + " " + index);
        }
        return values[index];
    }

    public static void error(BinaryWriter out, MpregException error) {
        out.text(error.code().id()).text(String.valueOf(error.getMessage()));
    }

    public static MpregException error(BinaryReader in) {
        return MpregException.of(ErrorCode.of(in.text()).orElse(ErrorCode.INTERNAL), in.text());
    }

    /** Returns a positive digest of 63 bits (FNV-1a). */
    public static long digest(byte[] bytes) {
        long hash = 0xcbf29ce484222325L;
        for (byte one : bytes) {
            hash = (hash ^ (one & 0xFF)) * 0x100000001b3L;
        }
        return Math.max(1, hash & Long.MAX_VALUE);
    }
}
