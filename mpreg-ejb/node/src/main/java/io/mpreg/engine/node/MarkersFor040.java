package io.mpreg.engine.node;

import io.mpreg.engine.cluster.spi.Catalog;
import java.util.List;

/**
 * The catalog entries without which a node of 0.4.0 takes a member for one of 0.3.0. It would then
 * relocate no queue, replicate no backlog, deposit no transaction, and refuse signals. This release
 * reads none of them, and the next one can drop them.
 */
final class MarkersFor040 {
    private MarkersFor040() {}

    static void announce(Catalog catalog) {
        for (String kind : List.of("copies", "replica-backlogs", "deposits", "workflow signals")) {
            catalog.names(kind).accept("", true);
        }
    }
}
