package io.mpreg.engine.definitions;

import io.mpreg.engine.definitions.spi.DefinitionsFile;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One section of a file, for one caller on one node. */
interface SectionHandler {

    /** Returns whether the caller may list the definitions, which an export and a plan need. */
    boolean mayList();

    /** Returns the definitions that the caller may see, as the file has them. */
    SortedMap<String, Object> export();

    /** Plans what makes the cluster agree with this section of a file. */
    void plan(DefinitionsFile file, Planning planning);

    /** Returns what this node's configuration declares, each by its kind, a blank and its name. */
    Stream<String> configured();

    static SortedMap<String, Object> withoutDefaults(
            Map<String, Object> settings, Map<String, Object> defaults) {
        NavigableMap<String, Object> chosen = new TreeMap<>(settings);
        defaults.forEach(chosen::remove);
        return chosen;
    }
}
