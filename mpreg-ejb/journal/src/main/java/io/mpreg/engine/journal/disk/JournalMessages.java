package io.mpreg.engine.journal.disk;

import java.io.File;
import java.io.IOException;
import java.util.Set;

/**
 * Error texts that the journal shares with its command line. They use no API class, because the
 * command runs with the engine's jar alone.
 */
public final class JournalMessages {

    private static final String MAIN_CLASS = "io.mpreg.engine.journal.JournalCommand";

    /** The command line for an operator who has the engine's jar. */
    public static final String COMMAND = "java -cp mpreg-ejb.jar " + MAIN_CLASS;

    /**
     * The command line for an operator who has only the EAR. It unpacks elsewhere, because a server
     * may deploy files next to the EAR.
     */
    private static final String FROM_EAR =
            "unzip -o mpreg.ear mpreg-ejb.jar -d /tmp && java -cp /tmp/mpreg-ejb.jar " + MAIN_CLASS;

    private static final String PLAIN = "[\\w./:\\\\-]+";

    /**
     * The folders of Raft logs. With a gap, or from a backup, such a log would break its promises
     * to the others.
     */
    private static final Set<String> REPLICATED = Set.of("replicas", "registry");

    private JournalMessages() {}

    public static String failed(Disk disk, String doing, IOException cause) {
        return "The journal in "
                + disk.name()
                + " failed while "
                + doing
                + ": "
                + (cause.getMessage() == null ? cause : cause.getMessage())
                + ". Look at the disk, then start the node again.";
    }

    public static String locked(Disk disk) {
        return "Another process, or another node in this one, uses the journal in "
                + disk.name()
                + ". Stop it, or give this node a folder of its own with"
                + " mpreg.node.data-dir.";
    }

    static String damaged(DamageException damage) {
        if (!damage.newer() && REPLICATED.contains(new File(damage.folder()).getName())) {
            return damage.getMessage() + ".";
        }
        return damage.newer()
                ? damage.getMessage() + ". Nothing was changed."
                : damage.getMessage()
                        + ". Nothing was changed. Restore the folder from a backup, or see what"
                        + " can be saved with this command, in the folder of mpreg.ear: "
                        + FROM_EAR
                        + " repair "
                        + quoted(damage.folder());
    }

    /** Quotes a path as one shell word. */
    private static String quoted(String path) {
        if (path.matches(PLAIN)) {
            return path;
        }
        return File.separatorChar == '\\'
                ? '"' + path + '"'
                : "'" + path.replace("'", "'\\''") + "'";
    }
}
