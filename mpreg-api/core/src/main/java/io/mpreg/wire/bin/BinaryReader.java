package io.mpreg.wire.bin;

import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.wire.json.Utf8;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads a binary frame: {@link #next} advances to a message, the other methods read its content.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Failure.</b> {@link BinaryException} for missing or malformed data.
 */
public final class BinaryReader {

    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final byte[] in;
    private final int last;
    private final @Nullable StringCache texts;
    private final LastReadPush push = new LastReadPush();
    private @Nullable Publication publication;
    private int begin;
    private int at;
    private int end;

    // The last timestamp, cached because many messages of a frame share it.
    private Instant instant = Instant.EPOCH;
    private long millis;

    /** Reads a whole frame, using the connection's cache of recent strings. */
    public BinaryReader(byte[] frame, StringCache texts) {
        this(frame, 0, frame.length, texts);
    }

    /**
     * Reads a frame from a range of an array, which must not change meanwhile.
     *
     * @param texts the connection's cache of recent strings, or null
     */
    public BinaryReader(byte[] array, int from, int to, @Nullable StringCache texts) {
        in = array;
        this.texts = texts;
        last = to;
        end = from + 1;
        if (from >= to || array[from] != MessageType.VERSION) {
            throw new BinaryException("the first byte of a frame must be " + MessageType.VERSION);
        }
    }

    /** Returns a reader at the first field of a {@link BinaryWriter#record}. */
    public static BinaryReader record(byte[] bytes) {
        return record(bytes, 0, bytes.length);
    }

    /** Returns a reader at the first field of a record in a range of an array. */
    public static BinaryReader record(byte[] array, int offset, int length) {
        BinaryReader in = new BinaryReader(array, offset, offset + length, null);
        in.next();
        return in;
    }

    /** Reads bytes that have no framing. */
    static BinaryReader unframed(byte[] bytes) {
        return new BinaryReader(bytes, bytes.length);
    }

    private BinaryReader(byte[] bytes, int length) {
        in = bytes;
        texts = null;
        last = length;
        end = length;
    }

    /**
     * Advances to the next message.
     *
     * @return its type; -1 at the end of the frame
     */
    public int next() {
        at = end;
        if (at == last) {
            return -1;
        }
        end = last;
        int type = octet();
        long length = number();
        if (length > last - at) {
            throw malformed("a message goes beyond the end of the frame");
        }
        end = at + (int) length;
        begin = at;
        return type;
    }

    /**
     * Returns the first number of the current message, which is the id of a request, or 0 if there
     * is none.
     */
    public long head() {
        at = begin;
        try {
            return number();
        } catch (BinaryException e) {
            return 0;
        }
    }

    /** Returns the publication that was read last; null if there is none. */
    @Nullable Publication lastPublication() {
        return publication;
    }

    /** Records the publication just read, or null while one is being read. */
    void published(@Nullable Publication read) {
        publication = read;
    }

    /** Returns the message of a subscription that was read last. */
    LastReadPush lastPush() {
        return push;
    }

    /** Returns whether the current message has unread bytes. */
    public boolean hasMoreFields() {
        return at < end;
    }

    public int octet() {
        need(1);
        return in[at++] & 0xFF;
    }

    public boolean flag() {
        return octet() != 0;
    }

    /** Returns the next byte without consuming it. */
    int peek() {
        need(1);
        return in[at] & 0xFF;
    }

    public long number() {
        if (end - at >= Long.BYTES) {
            long word = (long) LONGS.get(in, at);
            long lastBytes = ~word & 0x8080808080808080L;
            if (lastBytes != 0) {
                at += Long.numberOfTrailingZeros(lastBytes) / Byte.SIZE + 1;
                return joined(word & (lastBytes ^ (lastBytes - 1)));
            }
        }
        return numberByBytes();
    }

    /* Joins the low seven bits of each byte. */
    private static long joined(long word) {
        long pairs = (word & 0x007F007F007F007FL) | (word & 0x7F007F007F007F00L) >>> 1;
        long quads = (pairs & 0x00003FFF00003FFFL) | (pairs & 0x3FFF00003FFF0000L) >>> 2;
        return (quads & 0x0FFFFFFFL) | (quads & 0x0FFFFFFF00000000L) >>> 4;
    }

    private long numberByBytes() {
        long value = 0;
        for (int shift = 0; shift < 63; shift += 7) {
            int octet = octet();
            value |= (long) (octet & 0x7F) << shift;
            if (octet < 0x80) {
                return value;
            }
        }
        throw malformed("a number has more than nine bytes");
    }

    public Ulid ulid() {

        return new Ulid(fixed(), fixed());
    }

    /** Reads 64 bits from eight bytes. */
    public long fixed() {
        need(8);
        long value = Long.reverseBytes((long) LONGS.get(in, at));
        at += 8;
        return value;
    }

    public String text() {
        int length = length(number());
        String text = text(in, at, length);
        at += length;
        return text;
    }

    /** Decodes a range of an array as UTF-8. */
    static String text(byte[] array, int from, int length) {
        String text = new String(array, from, length, StandardCharsets.UTF_8);
        if (!Utf8.isDecodedExactly(text, array, from, length)) {
            throw new BinaryException("malformed frame: a text is not UTF-8, at byte " + from);
        }
        return text;
    }

    /** Reads a string that is likely to recur, such as a topic. */
    public String name() {
        StringCache lately = texts;
        if (lately == null) {
            return text();
        }
        int length = length(number());
        String text = lately.decode(in, at, length);
        at += length;
        return text;
    }

    /** Reads a timestamp in milliseconds since 1970. */
    Instant instant() {
        long number = number();
        if (number != millis) {
            instant = Instant.ofEpochMilli(number);
            millis = number;
        }
        return instant;
    }

    public Headers headers() {
        long count = number();
        if (count > (end - at) >> 1) {
            throw malformed("there are more headers than bytes for them");
        }
        Map<String, String> values = new HashMap<>();
        for (long i = 0; i < count; i++) {
            String name = text();
            values.put(name, text());
        }
        return new Headers(values);
    }

    /** Reads the given number of bytes into a new array. */
    public byte[] bytes(long count) {
        int length = length(count);
        byte[] bytes = Arrays.copyOfRange(in, at, at + length);
        at += length;
        return bytes;
    }

    /** Reads a length, and that many bytes. */
    public byte[] sized() {
        return bytes(number());
    }

    /** Reads a number, and that many items. */
    public <T> List<T> list(Function<BinaryReader, T> each) {
        List<T> items = new ArrayList<>();
        for (long left = number(); left > 0; left--) {
            items.add(each.apply(this));
        }
        return items;
    }

    /** Reads the rest of the message into a new array. */
    public byte[] rest() {
        byte[] rest = Arrays.copyOfRange(in, at, end);
        at = end;
        return rest;
    }

    private int length(long wanted) {
        if (wanted > end - at) {
            throw malformed("a field goes beyond the end of its message");
        }
        return (int) wanted;
    }

    private void need(int bytes) {
        if (end - at < bytes) {
            throw malformed("a message ends too early");
        }
    }

    private BinaryException malformed(String what) {
        return new BinaryException("malformed frame: " + what + ", at byte " + at);
    }
}
