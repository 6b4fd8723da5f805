package io.mpreg.engine.journal.stream;

import io.mpreg.engine.journal.disk.DiskFile;
import java.io.IOException;
import java.lang.System.Logger;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The open descriptors of all logs. Beyond the limit the least recently used one is closed, as soon
 * as its last lease ends.
 *
 * <p><b>Threads.</b> Thread-safe. No I/O happens under its monitor.
 */
final class OpenFiles {

    private static final Logger LOG = System.getLogger(OpenFiles.class.getName());

    private final int limit;
    private final Map<Object, Lease> open = new LinkedHashMap<>(16, 0.75f, true);

    OpenFiles(int limit) {
        this.limit = limit;
    }

    /** Returns a lease of an owner's file, which the caller closes once. */
    Lease lease(Object owner, Opener opener) throws IOException {
        synchronized (this) {
            Lease known = open.get(owner);
            if (known != null) {
                known.users++;
                return known;
            }
        }
        Lease made = new Lease(opener.open());
        Lease displaced;
        synchronized (this) {
            displaced = open.put(owner, made);
            if (open.size() > limit) {
                displaced = open.remove(open.keySet().iterator().next());
            }
        }
        end(displaced);
        return made;
    }

    /** Closes an owner's file once its leases have ended. */
    void forget(Object owner) {
        Lease known;
        synchronized (this) {
            known = open.remove(owner);
        }
        end(known);
    }

    private static void end(@Nullable Lease lease) {
        if (lease != null) {
            lease.close();
        }
    }

    /** Opens a file that is not open yet. */
    interface Opener {
        DiskFile open() throws IOException;
    }

    /** A file that stays open while it has users. */
    final class Lease implements AutoCloseable {
        final DiskFile file;

        /** The table counts as a user. */
        private int users = 2;

        private Lease(DiskFile file) {
            this.file = file;
        }

        @Override
        public void close() {
            synchronized (OpenFiles.this) {
                if (--users > 0) {
                    return;
                }
            }
            try {
                file.close();
            } catch (IOException e) {
                LOG.log(Logger.Level.WARNING, "cannot close a file of a stream log", e);
            }
        }
    }
}
