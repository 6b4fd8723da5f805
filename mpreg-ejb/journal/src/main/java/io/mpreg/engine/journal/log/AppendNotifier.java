package io.mpreg.engine.journal.log;

import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.spi.AppendListener;
import java.lang.System.Logger;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Notifies append listeners. A listener's exception is logged and does not affect other listeners.
 *
 * <p><b>Threads.</b> Guarded by the write lock, except for {@link #within}.
 */
final class AppendNotifier {

    private static final Logger LOG = System.getLogger(AppendNotifier.class.getName());

    private volatile Consumer<Runnable> scope = Runnable::run;

    /** Sets the scope in which the listeners of one round are notified. */
    void within(Consumer<Runnable> turn) {
        scope = turn;
    }

    /** Notifies the listeners of one sync level and returns their number. */
    long notifyListeners(List<WriteBatch> batches, boolean forced) {
        long count = 0;
        for (WriteBatch batch : batches) {
            for (int i = 0; i < batch.records(); i++) {
                count += batch.forced(i) == forced ? 1 : 0;
            }
        }
        if (count > 0) {
            try {
                scope.accept(() -> confirmAll(batches, forced));
            } catch (RuntimeException | Error e) {
                LOG.log(Logger.Level.ERROR, "cannot notify the journal's listeners", e);
            }
        }
        return count;
    }

    private void confirmAll(List<WriteBatch> batches, boolean forced) {
        for (WriteBatch batch : batches) {
            for (int i = 0; i < batch.records(); i++) {
                if (batch.forced(i) == forced) {
                    notifyListeners(batch.listener(i), batch.position(i), null);
                }
            }
        }
    }

    /**
     * Notifies listeners of a failure and returns their number.
     *
     * @param written whether the records that need no force are already confirmed
     */
    long fail(List<WriteBatch> batches, boolean written, MpregStorageException failure) {
        long records = 0;
        for (WriteBatch batch : batches) {
            for (int i = 0; i < batch.records(); i++) {
                if (!written || batch.forced(i)) {
                    records++;
                    notifyListeners(batch.listener(i), batch.position(i), failure);
                }
            }
        }
        return records;
    }

    private static void notifyListeners(
            AppendListener listener, long position, @Nullable MpregStorageException failure) {
        try {
            if (failure == null) {
                listener.onDurable(position);
            } else {
                listener.onFailure(failure);
            }
        } catch (RuntimeException | Error e) {
            LOG.log(Logger.Level.ERROR, "a listener of the journal failed", e);
        }
    }
}
