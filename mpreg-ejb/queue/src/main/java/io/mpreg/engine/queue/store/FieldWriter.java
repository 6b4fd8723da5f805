package io.mpreg.engine.queue.store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Writes the fields of a record. Used by one thread. */
final class FieldWriter {

    private byte[] bytes = new byte[128];
    private int size;

    FieldWriter bits8(int value) {
        room(1);
        bytes[size++] = (byte) value;
        return this;
    }

    /** Writes a zigzag varint of 1 to 10 bytes. */
    FieldWriter number(long value) {
        room(10);
        long rest = value << 1 ^ value >> 63;
        while ((rest & ~0x7FL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    FieldWriter bits64(long value) {
        room(8);
        for (int shift = 56; shift >= 0; shift -= 8) {
            bytes[size++] = (byte) (value >>> shift);
        }
        return this;
    }

    FieldWriter text(String value) {
        return sized(value.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes bytes behind their number. */
    FieldWriter sized(byte[] value) {
        number(value.length);
        room(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
        return this;
    }

    FieldWriter text(Optional<String> value) {
        bits8(value.isPresent() ? 1 : 0);
        return value.isPresent() ? text(value.get()) : this;
    }

    int size() {
        return size;
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    private void room(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, size + more));
        }
    }
}
