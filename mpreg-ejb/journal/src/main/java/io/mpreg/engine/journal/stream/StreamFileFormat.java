package io.mpreg.engine.journal.stream;

import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The names of a log's files, and the <i>table</i>: a checksummed list of numbers with a version. A
 * file's header, an index and the checkpoint are each one table.
 */
final class StreamFileFormat {

    static final String RECORDS = ".stream";
    static final String INDEX = ".index";

    /** {@code MPREGSTR}. */
    static final long RECORDS_MAGIC = 0x4d50524547535452L;

    /** {@code MPREGIDX}. */
    static final long INDEX_MAGIC = 0x4d50524547494458L;

    /** {@code MPREGCHK}. */
    static final long CHECKPOINT_MAGIC = 0x4d5052454743484bL;

    private static final int VERSION = 1;

    /** Magic, version and their own checksum, which every later version must keep. */
    private static final int PREAMBLE = 16;

    /** The bytes before a file's first record. */
    static final int HEADER = tableBytes(2);

    private static final int DIGITS = 20;
    private static final Pattern NUMBER = Pattern.compile("0[0-8][0-9]{18}");
    private static final long[] INVALID = new long[0];

    private StreamFileFormat() {}

    static String name(long base, String suffix) {
        String digits = Long.toString(base);
        return "0".repeat(DIGITS - digits.length()) + digits + suffix;
    }

    /** Returns the offset in a file's name; -1 for a file of another kind. */
    static long base(String name, String suffix) {
        boolean matches =
                name.length() == DIGITS + suffix.length()
                        && name.endsWith(suffix)
                        && NUMBER.matcher(name).region(0, DIGITS).matches();
        return matches ? Long.parseLong(name, 0, DIGITS, 10) : -1;
    }

    static int tableBytes(int numbers) {
        return PREAMBLE + numbers * Long.BYTES + Integer.BYTES;
    }

    static byte[] table(long magic, long... numbers) {
        ByteBuffer out = ByteBuffer.allocate(tableBytes(numbers.length));
        out.putLong(magic).putInt(VERSION).putInt(checksum(out));
        for (long number : numbers) {
            out.putLong(number);
        }
        return out.putInt(checksum(out)).array();
    }

    /**
     * Reads the table at the start of a file.
     *
     * @param limit the bytes of the table, or more if it fills the file
     * @return no numbers if the table or the file is damaged or missing
     * @throws io.mpreg.api.MpregStorageException {@code MPREG-3002} if its version is newer
     */
    static long[] readTable(Disk disk, String name, long magic, int limit) throws IOException {
        try (DiskFile file = disk.open(name)) {
            return readTable(disk, name, file, magic, limit);
        } catch (NoSuchFileException e) {
            return INVALID;
        }
    }

    static long[] readTable(Disk disk, String name, DiskFile file, long magic, int limit)
            throws IOException {
        ByteBuffer in = ByteBuffer.allocate((int) Math.min(limit, file.size()));
        file.read(in, 0);
        if (in.flip().remaining() < PREAMBLE || in.getLong() != magic) {
            return INVALID;
        }
        int version = in.getInt();
        if (checksum(in) != in.getInt()) {
            return INVALID;
        }
        if (version > VERSION) {
            throw StreamLogErrors.newer(disk, name, version);
        }
        if (in.remaining() % Long.BYTES != Integer.BYTES) {
            return INVALID;
        }
        long[] numbers = new long[in.remaining() / Long.BYTES];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = in.getLong();
        }
        return checksum(in) == in.getInt() ? numbers : INVALID;
    }

    /** Returns the checksum of the bytes before the buffer's position. */
    private static int checksum(ByteBuffer buffer) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.duplicate().flip());
        return (int) crc.getValue();
    }
}
