package io.mpreg.engine.backup;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.wire.Fields;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;

/**
 * Reads a backup block by block, and verifies it. A file is whole only when its block {@code END}
 * has been returned. Used by one thread.
 *
 * <p><b>Failure.</b> {@code MPREG-3002} for a file that is cut off, damaged, or of a newer release.
 * A backup that broke off throws the error of its node.
 */
public final class BackupReader {
    /** The size up to which a block's array is made before its bytes have arrived. */
    private static final int TRUSTED_BYTES = 4 << 20;

    private final InputStream in;
    private int last;
    private long position;

    /** Reads the header. */
    public BackupReader(InputStream in) throws IOException {
        this.in = in;
        byte[] header = in.readNBytes(BackupWriter.MAGIC.length + Integer.BYTES);
        int known = Math.min(header.length, BackupWriter.MAGIC.length);
        if (known == 0 || !Arrays.equals(header, 0, known, BackupWriter.MAGIC, 0, known)) {
            throw refusal(
                    "notBackup",
                    "the file is no backup of MPREG; if it is compressed, unpack it first");
        }
        position = header.length;
        check(header);
        int version = ByteBuffer.wrap(header).getInt(BackupWriter.MAGIC.length);
        if (version != BackupWriter.VERSION) {
            throw refusal(
                    "newer",
                    "the backup has the format "
                            + version
                            + ", and this release reads "
                            + BackupWriter.VERSION
                            + "; restore it with the release that wrote it, or a later one");
        }
    }

    /** Returns the number of bytes so far. */
    public long position() {
        return position;
    }

    /** Returns the checksum of all bytes so far, in hexadecimal digits. */
    public String checksum() {
        return String.format("%08x", last);
    }

    public BackupBlock next() throws IOException {
        ByteBuffer head = ByteBuffer.wrap(check(read(BackupWriter.HEAD_BYTES)));
        byte letter = head.get();
        int count = head.getInt();
        int length = head.getInt();
        if (count < 0 || length < 0) {
            throw damaged("a block has a negative size");
        }
        BackupBlock block = new BackupBlock(kind(letter), count, check(read(length)));
        if (block.kind() == BackupBlock.Kind.FAILURE) {
            Fields failure = block.fields();
            throw MpregException.of(
                    ErrorCode.of(failure.text("code")).orElse(ErrorCode.INTERNAL),
                    "the backup broke off: " + failure.text("message"),
                    Map.of("status", 400, "backup", "failed"));
        }
        if (block.kind() == BackupBlock.Kind.END && in.read() >= 0) {
            throw damaged("bytes follow its end");
        }
        return block;
    }

    private BackupBlock.Kind kind(byte letter) {
        return Arrays.stream(BackupBlock.Kind.values())
                .filter(kind -> kind.letter == letter)
                .findAny()
                .orElseThrow(
                        () ->
                                refusal(
                                        "newer",
                                        "the backup has a kind of block that this release does not know; restore it with the release that wrote it, or a later one"));
    }

    private byte[] read(int length) throws IOException {
        byte[] bytes = length > TRUSTED_BYTES ? in.readNBytes(length) : new byte[length];
        int read = length > TRUSTED_BYTES ? bytes.length : in.readNBytes(bytes, 0, length);
        position += read;
        if (read < length) {
            throw refusal(
                    "cutOff",
                    "the backup is cut off after "
                            + position
                            + " bytes; copy it again, or use another");
        }
        return bytes;
    }

    private byte[] check(byte[] bytes) throws IOException {
        last = BackupWriter.checksum(last, bytes);
        if (ByteBuffer.wrap(read(Integer.BYTES)).getInt() != last) {
            throw damaged("a checksum is wrong");
        }
        return bytes;
    }

    /** Returns the error for damage in the last block. */
    public MpregException damaged(String how) {
        return refusal(
                "damaged",
                "the backup is damaged before byte "
                        + position
                        + ": "
                        + how
                        + "; copy it again, or use another");
    }

    /* The fault is in the request, not in the node's storage. */
    private static MpregException refusal(String cause, String message) {
        return MpregException.of(
                ErrorCode.STORAGE_CORRUPT, message, Map.of("status", 400, "backup", cause));
    }
}
