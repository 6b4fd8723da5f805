package io.mpreg.wire.bin;

import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonWriter;
import io.mpreg.wire.json.Utf8;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a frame: the version, then messages, each with {@link #begin} and {@link #end}.
 *
 * <p>Not thread-safe.
 */
public final class BinaryWriter {

    /** The length of a message is always written with this many bytes. */
    private static final int LENGTH_BYTES = 4;

    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final int from;
    private byte[] out;
    private int at;
    private int body;
    private @Nullable JsonWriter json;
    private @Nullable LastWrittenPush lastPush;
    private @Nullable Publication lastPublication;
    private boolean refers;
    private boolean loneSurrogate;

    /** Creates an empty frame. */
    public BinaryWriter() {
        this(0);
    }

    /**
     * Creates an empty frame with space for a transport header.
     *
     * @param room the bytes left free at the start of {@link #array}
     */
    public BinaryWriter(int room) {
        from = room;
        out = new byte[256 + room];
        clear();
    }

    /**
     * Returns a frame of one message, which is the layout of a record in a store or between nodes.
     */
    public static byte[] record(Consumer<BinaryWriter> fields) {
        return record(0, fields);
    }

    /** Returns a frame of one message of a type. */
    public static byte[] record(int type, Consumer<BinaryWriter> fields) {
        BinaryWriter out = new BinaryWriter().begin(type);
        fields.accept(out);
        return out.end().toBytes();
    }

    /** Begins another frame. */
    public void clear() {
        at = from;
        clearReferences();
        octet(MessageType.VERSION);
    }

    /**
     * Sets whether a message may refer to the previous one. That requires a reader with {@link
     * Feature#REFERENCES}, and that no message is moved to another frame.
     */
    public void refers(boolean may) {
        refers = may;
    }

    /** Returns the message that the next one may refer to; null if it may refer to none. */
    @Nullable LastWrittenPush lastPush() {
        if (refers && lastPush == null) {
            lastPush = new LastWrittenPush();
        }
        return refers ? lastPush : null;
    }

    /** Returns the publication that the next one may refer to; null if there is none. */
    @Nullable Publication lastPublication() {
        return lastPublication;
    }

    /** Records the publication just written. */
    void published(Publication publication) {
        if (refers) {
            lastPublication = publication;
        }
    }

    /** Returns the size of the frame in bytes. */
    public int size() {
        return at - from;
    }

    /** Truncates the frame to the given size. */
    public void truncate(int size) {
        at = from + size;
        clearReferences();
    }

    /*
     * The next message must not refer to an earlier one.
     */
    private void clearReferences() {
        lastPush = null;
        lastPublication = null;
    }

    /** Returns whether the frame has no message. */
    public boolean isEmpty() {
        return at == from + 1;
    }

    /** Returns a copy of the frame. */
    public byte[] toBytes() {
        return tail(0);
    }

    /** Returns a copy of the frame from the given offset on. */
    public byte[] tail(int first) {
        return Arrays.copyOfRange(out, from + first, at);
    }

    /** Returns the backing array, header space included. It is valid until the next write. */
    public byte[] array() {
        return out;
    }

    /** Begins a message. */
    public BinaryWriter begin(int type) {
        octet(type);
        ensure(LENGTH_BYTES);
        at += LENGTH_BYTES;
        body = at;
        return this;
    }

    /** Ends the message that was begun. */
    public BinaryWriter end() {
        int length = at - body;
        for (int i = 0; i < LENGTH_BYTES; i++) {
            int more = i < LENGTH_BYTES - 1 ? 0x80 : 0;
            out[body - LENGTH_BYTES + i] = (byte) ((length >>> (7 * i) & 0x7F) | more);
        }
        return this;
    }

    /** Writes a message that holds an object of the JSON protocol. */
    public BinaryWriter json(Consumer<JsonWriter> object) {
        if (json == null) {
            json = new JsonWriter();
        }
        json.truncate(0);
        object.accept(json);
        return json(json.toBytes());
    }

    /** Writes a message that holds an object of the JSON protocol. */
    public BinaryWriter json(byte[] utf8) {
        return begin(MessageType.JSON).rest(utf8).end();
    }

    public BinaryWriter octet(int value) {
        ensure(1);
        out[at++] = (byte) value;
        return this;
    }

    public BinaryWriter flag(boolean value) {
        return octet(value ? 1 : 0);
    }

    /** Writes a non-negative number of variable length. */
    public BinaryWriter number(long value) {
        ensure(10);
        byte[] to = out;
        int next = at;
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            to[next++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        to[next] = (byte) rest;
        at = next + 1;
        return this;
    }

    public BinaryWriter ulid(Ulid id) {
        return fixed(id.high()).fixed(id.low());
    }

    /** Writes any 64 bits in eight bytes. */
    public BinaryWriter fixed(long value) {
        ensure(8);
        LONGS.set(out, at, value);
        at += 8;
        return this;
    }

    public BinaryWriter text(String text) {
        int length = text.length();
        ensure(length + 5);
        int from = at;
        if (length < 0x80) {
            out[at++] = (byte) length;
            int i = 0;
            char c;
            while (i < length && (c = text.charAt(i)) < 0x80) {
                out[at++] = (byte) c;
                i++;
            }
            if (i == length) {
                return this;
            }
            at = from;
        }
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        if (!Utf8.isEncodedExactly(text, utf8)) {
            loneSurrogate = true;
            utf8 = Utf8.replaceLoneSurrogates(text).getBytes(StandardCharsets.UTF_8);
        }
        return number(utf8.length).rest(utf8);
    }

    /**
     * Returns whether a string written since the last call had a lone surrogate, which UTF-8 cannot
     * encode.
     */
    public boolean sawLoneSurrogate() {
        boolean was = loneSurrogate;
        loneSurrogate = false;
        return was;
    }

    public BinaryWriter headers(Headers headers) {
        number(headers.values().size());
        for (Map.Entry<String, String> header : headers.values().entrySet()) {
            text(header.getKey()).text(header.getValue());
        }
        return this;
    }

    /** Writes bytes behind their length. */
    public BinaryWriter sized(byte[] bytes) {
        return number(bytes.length).rest(bytes);
    }

    /** Writes the remaining bytes of a buffer behind their length. Its position stays. */
    BinaryWriter sized(ByteBuffer bytes) {
        int length = bytes.remaining();
        number(length).ensure(length);
        bytes.get(bytes.position(), out, at, length);
        at += length;
        return this;
    }

    /** Writes items behind their number. */
    public <T> BinaryWriter list(Collection<T> items, BiConsumer<T, BinaryWriter> each) {
        number(items.size());
        for (T item : items) {
            each.accept(item, this);
        }
        return this;
    }

    /** Writes a list of strings. */
    public BinaryWriter texts(Collection<String> texts) {
        return list(texts, (text, out) -> out.text(text));
    }

    /** Writes the last bytes of a message, without a length. */
    public BinaryWriter rest(byte[] bytes) {
        ensure(bytes.length);
        System.arraycopy(bytes, 0, out, at, bytes.length);
        at += bytes.length;
        return this;
    }

    /**
     * Writes a string as JSON at the end of the message, if it needs no escapes.
     *
     * @return false if nothing was written
     */
    boolean plainJson(String text) {
        byte[] utf8 = Json.plain(text);
        if (utf8 == null) {
            return false;
        }
        ensure(utf8.length + 2);
        out[at++] = '"';
        System.arraycopy(utf8, 0, out, at, utf8.length);
        at += utf8.length;
        out[at++] = '"';
        return true;
    }

    /** Writes a range of an array. */
    public BinaryWriter bytes(byte[] array, int from, int to) {
        ensure(to - from);
        System.arraycopy(array, from, out, at, to - from);
        at += to - from;
        return this;
    }

    /** Makes room for more bytes. */
    void ensure(int more) {
        if (out.length - at < more) {
            out = Arrays.copyOf(out, Math.max(Math.addExact(at, more), out.length << 1));
        }
    }
}
