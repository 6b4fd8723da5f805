package io.mpreg.engine.journal.log;

import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.spi.AppendListener;
import java.lang.System.Logger;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The calls that tell appenders what became of their records. What a listener throws is logged and
 * does no harm to others.
 *
 * <p><b>Threads.</b> Guarded by the writer's pen, but for {@link #within}.
 */
final class AppendNotifier {

    private static final Logger LOG = System.getLogger(AppendNotifier.class.getName());

    private volatile Consumer<Runnable> scope = Runnable::run;

    /** Says within what appenders are told. */
    void within(Consumer<Runnable> turn) {
        scope = turn;
    }

    /** Tells the appenders of one level; returns how many they are. */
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
            } catch (RuntimeException e) {
                LOG.log(Logger.Level.ERROR, "those who wait for the journal cannot be told", e);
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
     * Tells that the journal failed; returns how many are told.
     *
     * @param written whether those know already who only wanted their record written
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
            AppendListener done, long position, @Nullable MpregStorageException failure) {
        try {
            if (failure == null) {
                done.onDurable(position);
            } else {
                done.onFailure(failure);
            }
        } catch (RuntimeException e) {
            LOG.log(Logger.Level.ERROR, "a listener of the journal failed", e);
        }
    }
}
