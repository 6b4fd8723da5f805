package io.mpreg.jcache.codec;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A value as one byte for its kind and then its content. Only the last kind is serialized. */
final class TaggedValues {
    private static final byte BYTES = 'B';
    private static final byte TEXT = 'T';
    private static final byte LONG = 'J';
    private static final byte INT = 'I';
    private static final byte SHORT = 'S';
    private static final byte BYTE = 'Y';
    private static final byte DOUBLE = 'D';
    private static final byte FLOAT = 'F';
    private static final byte BOOLEAN = 'Z';
    private static final byte OBJECT = 'O';

    private TaggedValues() {}

    /** Returns an array with the value from an offset on. */
    static byte[] write(Object value, int offset, ObjectStreams streams) {
        if (value instanceof byte[] bytes) {
            return content(offset, BYTES, bytes);
        } else if (value instanceof String text && KeyNames.isUnicode(text)) {
            return content(offset, TEXT, text.getBytes(StandardCharsets.UTF_8));
        } else if (value instanceof Long number) {
            return number(offset, LONG, number);
        } else if (value instanceof Integer number) {
            return number(offset, INT, number);
        } else if (value instanceof Short number) {
            return number(offset, SHORT, number);
        } else if (value instanceof Byte number) {
            return number(offset, BYTE, number);
        } else if (value instanceof Double number) {
            return number(offset, DOUBLE, Double.doubleToRawLongBits(number));
        } else if (value instanceof Float number) {
            return number(offset, FLOAT, Float.floatToRawIntBits(number));
        } else if (value instanceof Boolean truth) {
            return number(offset, BOOLEAN, truth ? 1 : 0);
        }
        return content(offset, OBJECT, streams.write(value));
    }

    private static byte[] content(int offset, byte tag, byte[] content) {
        return ByteBuffer.allocate(offset + 1 + content.length)
                .position(offset)
                .put(tag)
                .put(content)
                .array();
    }

    private static byte[] number(int offset, byte tag, long bits) {
        return ByteBuffer.allocate(offset + 1 + Long.BYTES)
                .position(offset)
                .put(tag)
                .putLong(bits)
                .array();
    }

    static Object read(byte[] bytes, int offset, ObjectStreams streams) throws UnreadableException {
        int start = offset + 1;
        int length = bytes.length - start;
        if (length < 0) {
            throw damaged();
        }
        return switch (bytes[offset]) {
            case BYTES -> Arrays.copyOfRange(bytes, start, bytes.length);
            case TEXT -> new String(bytes, start, length, StandardCharsets.UTF_8);
            case OBJECT -> streams.read(bytes, start, length);
            default -> {
                if (length != Long.BYTES) {
                    throw damaged();
                }
                yield number(bytes[offset], ByteBuffer.wrap(bytes).getLong(start));
            }
        };
    }

    private static Object number(byte tag, long bits) throws UnreadableException {
        return switch (tag) {
            case LONG -> Long.valueOf(bits);
            case INT -> Integer.valueOf((int) bits);
            case SHORT -> Short.valueOf((short) bits);
            case BYTE -> Byte.valueOf((byte) bits);
            case DOUBLE -> Double.valueOf(Double.longBitsToDouble(bits));
            case FLOAT -> Float.valueOf(Float.intBitsToFloat((int) bits));
            case BOOLEAN -> Boolean.valueOf(bits != 0);
            default -> throw damaged();
        };
    }

    private static UnreadableException damaged() {
        return new UnreadableException("its bytes are damaged, or from a later version of MPREG");
    }
}
