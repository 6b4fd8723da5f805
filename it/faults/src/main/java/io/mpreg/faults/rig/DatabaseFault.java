package io.mpreg.faults.rig;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A fault of a pair's database that accompanies a takeover. */
public enum DatabaseFault {
    /** Each round trip takes 200 ms, from the node's fault until the takeover. */
    SLOW,
    /** After the takeover, the database is silent for 8 s, and then its connections are reset. */
    AWAY,
    /** After the takeover, the table of the vote loses its rows. */
    EMPTIED,
    /** After the takeover, that table gets the rows from before the node's fault. */
    RESTORED,
    NONE;

    /** Returns the faults of a command line, by default all. */
    public static List<DatabaseFault> of(Options options) {
        if (options.settings().containsKey("database-faults") && !RigPlan.asksForWitness(options)) {
            throw new UsageException("--set database-faults needs --set witness=true");
        }
        String[] labels = Stream.of(values()).map(DatabaseFault::label).toArray(String[]::new);
        return options.choices("database-faults", labels).stream()
                .map(label -> valueOf(label.toUpperCase(Locale.ROOT)))
                .toList();
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
