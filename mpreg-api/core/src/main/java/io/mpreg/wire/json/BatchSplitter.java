package io.mpreg.wire.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Splits an unreadable frame into its messages, so that one malformed message does not fail the
 * others. It looks only at quotes, brackets and commas, and so finds the id even of a malformed
 * message.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class BatchSplitter {

    private BatchSplitter() {}

    /** Returns the text of each item of an array, or the whole text if it is not an array. */
    public static List<byte[]> of(byte[] frame) {
        int at = skipSpace(frame, 0);
        if (at == frame.length || frame[at] != '[') {
            return List.of(frame);
        }
        List<byte[]> pieces = new ArrayList<>();
        int from = at + 1;
        int depth = 0;
        for (at = from; at < frame.length && depth >= 0; at++) {
            int sign = frame[at];
            if (sign == '"') {
                at = quoteEnd(frame, at);
            } else if (sign == '{' || sign == '[') {
                depth++;
            } else if (sign == '}' || sign == ']') {
                depth--;
            }
            if ((sign == ',' && depth == 0) || depth < 0) {
                pieces.add(Arrays.copyOfRange(frame, from, at));
                from = at + 1;
            }
        }
        if (depth >= 0) {
            pieces.add(Arrays.copyOfRange(frame, Math.min(from, frame.length), frame.length));
        }
        return pieces;
    }

    /** Returns the text in a field of an object, if it can be read. */
    public static Optional<String> text(byte[] object, String field) {
        int depth = 0;
        for (int at = 0; at < object.length; at++) {
            int sign = object[at];
            if (sign == '{' || sign == '[') {
                depth++;
            } else if (sign == '}' || sign == ']') {
                depth--;
            } else if (sign == '"') {
                int end = quoteEnd(object, at);
                int colon = skipSpace(object, end + 1);
                boolean isName = colon < object.length && object[colon] == ':';
                if (depth == 1 && isName && read(object, at, end).equals(Optional.of(field))) {
                    int value = skipSpace(object, colon + 1);
                    return value < object.length && object[value] == '"'
                            ? read(object, value, quoteEnd(object, value))
                            : Optional.empty();
                }
                at = end;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> read(byte[] text, int from, int end) {
        try {
            byte[] quoted = Arrays.copyOfRange(text, from, Math.min(end + 1, text.length));
            return Optional.ofNullable((String) Json.parse(quoted));
        } catch (JsonException e) {
            return Optional.empty();
        }
    }

    private static int quoteEnd(byte[] text, int quote) {
        int at = quote + 1;
        while (at < text.length && text[at] != '"') {
            at += text[at] == '\\' ? 2 : 1;
        }
        return at;
    }

    private static int skipSpace(byte[] text, int from) {
        int at = from;
        while (at < text.length && text[at] <= ' ' && text[at] >= 0) {
            at++;
        }
        return at;
    }
}
