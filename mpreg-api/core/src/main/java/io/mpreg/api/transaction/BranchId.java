package io.mpreg.api.transaction;

import io.mpreg.api.MpregRequestException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Xid} as a value. Its text is the format id, the global id and the branch qualifier,
 * with colons between them and the bytes in hexadecimal, such as {@code 131077:00ff:01}.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @since 0.3
 */
public final class BranchId implements Xid {
    private static final int NULL_FORMAT = -1;
    private final int format;
    private final byte[] global;
    private final byte[] qualifier;

    /**
     * Creates an id from copies of its parts.
     *
     * @throws MpregRequestException for the format id -1, an empty global id, or a part of more
     *     than 64 bytes
     */
    public BranchId(int format, byte[] global, byte[] qualifier) {
        if (format == NULL_FORMAT) {
            throw MpregRequestException.field("xid", "the format id -1 names no branch");
        }
        if (global.length < 1 || global.length > MAXGTRIDSIZE || qualifier.length > MAXBQUALSIZE) {
            throw MpregRequestException.field(
                    "xid",
                    "the global id must have 1 to 64 bytes and the qualifier at most 64, but they have "
                            + global.length
                            + " and "
                            + qualifier.length);
        }
        this.format = format;
        this.global = global.clone();
        this.qualifier = qualifier.clone();
    }

    /** Returns the value of any implementation of {@link Xid}. */
    public static BranchId of(Xid xid) {
        return xid instanceof BranchId value
                ? value
                : new BranchId(
                        xid.getFormatId(), xid.getGlobalTransactionId(), xid.getBranchQualifier());
    }

    /**
     * Reads the text of an id.
     *
     * @throws MpregRequestException if it is not such a text
     */
    public static BranchId parse(String text) {
        String[] parts = text.split(":", 3);
        if (parts.length < 3) {
            throw malformed();
        }
        try {
            HexFormat hex = HexFormat.of();
            return new BranchId(
                    Integer.parseInt(parts[0]), hex.parseHex(parts[1]), hex.parseHex(parts[2]));
        } catch (IllegalArgumentException e) {
            throw malformed();
        }
    }

    private static MpregRequestException malformed() {
        return MpregRequestException.field(
                "xid",
                "write the format id, the global id and the qualifier like 131077:00ff:01, with the bytes in hexadecimal");
    }

    @Override
    public int getFormatId() {
        return format;
    }

    @Override
    public byte[] getGlobalTransactionId() {
        return global.clone();
    }

    @Override
    public byte[] getBranchQualifier() {
        return qualifier.clone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof BranchId that
                && format == that.format
                && Arrays.equals(global, that.global)
                && Arrays.equals(qualifier, that.qualifier);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * format + Arrays.hashCode(global)) + Arrays.hashCode(qualifier);
    }

    @Override
    public String toString() {
        HexFormat hex = HexFormat.of();
        return format + ":" + hex.formatHex(global) + ":" + hex.formatHex(qualifier);
    }
}
