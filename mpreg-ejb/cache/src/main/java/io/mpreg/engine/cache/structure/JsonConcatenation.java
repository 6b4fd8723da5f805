package io.mpreg.engine.cache.structure;

import io.mpreg.api.Payload;
import io.mpreg.wire.json.Json;
import org.jspecify.annotations.Nullable;

/** Extends JSON strings and arrays without parsing them. */
final class JsonConcatenation {

    private JsonConcatenation() {}

    /**
     * Joins two strings, or adds an item to an array.
     *
     * @param tree the added value, parsed
     * @return null if the caller must parse the values instead
     */
    static @Nullable Payload join(
            Payload before, Payload value, @Nullable Object tree, boolean atEnd) {
        byte[] old = before.bytes();
        byte[] added = value.bytes();
        if (isWithin(old, '"', '"') && isWithin(added, '"', '"')) {
            byte[] first = atEnd ? old : added;
            byte[] second = atEnd ? added : old;
            byte[] joined = new byte[first.length + second.length - 2];
            System.arraycopy(first, 0, joined, 0, first.length - 1);
            System.arraycopy(second, 1, joined, first.length - 1, second.length - 1);
            return Payload.json(joined);
        }
        if (!isWithin(old, '[', ']')
                || old[1] <= ' '
                || !JsonTrees.fits(tree, Json.MAX_DEPTH - 1)) {
            return null;
        }
        int comma = old.length == 2 ? 0 : 1;
        byte[] joined = new byte[old.length + comma + added.length];
        int at = atEnd ? old.length - 1 + comma : 1;
        System.arraycopy(old, 0, joined, 0, atEnd ? old.length - 1 : 1);
        System.arraycopy(added, 0, joined, at, added.length);
        if (comma > 0) {
            joined[atEnd ? old.length - 1 : 1 + added.length] = ',';
        }
        if (!atEnd) {
            System.arraycopy(old, 1, joined, 1 + added.length + comma, old.length - 1);
        }
        joined[joined.length - 1] = ']';
        return Payload.json(joined);
    }

    private static boolean isWithin(byte[] json, char begin, char end) {
        return json.length > 1 && json[0] == begin && json[json.length - 1] == end;
    }
}
