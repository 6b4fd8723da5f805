package io.mpreg.engine.definitions.spi;

import java.util.Map;

/**
 * The place of a definition in a file.
 *
 * @param line 0 for a definition that the file does not have
 * @param lines the lines of its settings, by key
 */
public record Place(String kind, String name, int line, Map<String, Integer> lines) {

    /** Returns the place of a definition that the file does not have. */
    public static Place outside(String kind, String name) {
        return new Place(kind, name, 0, Map.of());
    }

    Place at(int other) {
        return new Place(kind, name, other, Map.of());
    }
}
