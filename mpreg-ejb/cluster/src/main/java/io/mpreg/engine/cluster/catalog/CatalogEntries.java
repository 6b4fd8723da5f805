package io.mpreg.engine.cluster.catalog;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Entries by kind and key, and their encoding. Not thread-safe. */
final class CatalogEntries {
    private final Map<String, Map<String, byte[]>> kinds = new LinkedHashMap<>(4);

    @FunctionalInterface
    interface Visitor {
        void visit(String kind, String key, byte[] value);
    }

    byte @Nullable [] get(String kind, String key) {
        return of(kind).get(key);
    }

    /** Sets an entry and returns its previous value. */
    byte @Nullable [] put(String kind, String key, byte[] value) {
        return kinds.computeIfAbsent(kind, unused -> new LinkedHashMap<>(4)).put(key, value);
    }

    /** Removes an entry and returns its value. */
    byte @Nullable [] remove(String kind, String key) {
        Map<String, byte[]> entries = kinds.get(kind);
        if (entries == null) {
            return null;
        }
        byte[] value = entries.remove(key);
        if (entries.isEmpty()) {
            kinds.remove(kind);
        }
        return value;
    }

    Map<String, byte[]> of(String kind) {
        return kinds.getOrDefault(kind, Map.of());
    }

    boolean isEmpty() {
        return kinds.isEmpty();
    }

    void clear() {
        kinds.clear();
    }

    void forEach(Visitor visitor) {
        kinds.forEach(
                (kind, entries) ->
                        entries.forEach((key, value) -> visitor.visit(kind, key, value)));
    }

    BinaryWriter write(BinaryWriter out) {
        out.number(kinds.size());
        kinds.forEach(
                (kind, entries) -> {
                    out.text(kind).number(entries.size());
                    entries.forEach((key, value) -> out.text(key).sized(value));
                });
        return out;
    }

    static CatalogEntries read(BinaryReader in) {
        CatalogEntries read = new CatalogEntries();
        for (long kinds = in.number(); kinds > 0; kinds--) {
            String kind = in.text();
            for (long entries = in.number(); entries > 0; entries--) {
                read.put(kind, in.text(), in.sized());
            }
        }
        return read;
    }
}
