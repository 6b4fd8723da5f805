package io.mpreg.wire.json;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A checked JSON text with its tokens, so that it need not be read again. Not thread-safe. */
public final class JsonTokens {

    /** The kinds of tokens. */
    public enum Kind {
        START_OBJECT,
        END_OBJECT,
        START_ARRAY,
        END_ARRAY,
        NAME,
        STRING,
        NUMBER,
        TRUE,
        FALSE,
        NULL
    }

    /** The limit of tokens, which take many times the heap of their text. */
    private static final int MAX_TOKENS = 1 << 15;

    /** The kind and the value of each token, by turns. */
    private @Nullable Object[] slots = new Object[96];

    private int used;
    private byte[] utf8;

    JsonTokens(byte[] utf8) {
        this.utf8 = utf8;
    }

    void add(Kind kind, @Nullable Object value) {
        if (isTruncated()) {
            return;
        }
        if (used == slots.length) {
            slots = Arrays.copyOf(slots, 2 * used);
        }
        slots[used++] = kind;
        slots[used++] = value;
    }

    void rewritten(byte[] text) {
        utf8 = text;
    }

    /** Returns the text, in which numbers may have been rewritten. */
    public byte[] utf8() {
        return utf8;
    }

    /** Returns whether later tokens may be missing, so that only the text is whole. */
    public boolean isTruncated() {
        return size() == MAX_TOKENS;
    }

    public int size() {
        return used / 2;
    }

    public Kind kind(int index) {
        return (Kind) Objects.requireNonNull(slots[2 * index]);
    }

    /**
     * Returns the value of a name, string or number, and null for other tokens. A number is a
     * {@code Long} whose digits are its text, or else that text.
     */
    public @Nullable Object value(int index) {
        return slots[2 * index + 1];
    }
}
