package io.mpreg.engine.journal.stream;

import io.mpreg.engine.journal.disk.DiskFile;
import io.mpreg.engine.journal.disk.DiskTree;
import io.mpreg.engine.journal.stream.StreamChain.View;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Writes the damaged files of a log anew. Each new file is complete and forced before it takes the
 * old one's place; a crash in between leaves a missing file, which is mended in the same way.
 */
record FileMending(StreamFolder folder, StreamLogRecovery.Opened log, StreamLog.Source source) {
    private static final Logger LOG = System.getLogger(FileMending.class.getName());
    private static final String TEMPORARY = "mending";
    private static final int BLOCK_BYTES = 1 << 20;

    void run() {
        try {
            for (long offset : log.damage().offsets()) {
                if (log.damage().offsets().contains(offset)) {
                    mend(offset);
                }
            }
        } catch (IOException e) {
            throw StreamLogErrors.refused(folder.disk(), "mended", e);
        }
    }

    private void mend(long damaged) throws IOException {
        log.chain().endFileOf(damaged);
        log.writer().force();
        View view = log.chain().view();
        int number = view.fileOf(Math.max(damaged, view.first()));
        if (number == view.files().size() - 1) {
            return;
        }
        Optional<StreamFile> old =
                number < 0 ? Optional.empty() : Optional.of(view.files().get(number));
        long from = Math.max(view.first(), old.map(file -> file.base).orElse(0L));
        long to = view.end(number);
        long timeBefore = old.map(file -> file.timeBefore).orElse(Long.MIN_VALUE);
        DiskTree disk = folder.disk();
        disk.delete(TEMPORARY);
        try {
            long size = write(from, to, timeBefore);
            if (size > 0 && replace(old, folder.existing(from, timeBefore, size), to)) {
                disk.forceNames();
                LOG.log(
                        Logger.Level.INFO,
                        "{0}has the offsets {1} to {2} whole again",
                        StreamLogErrors.subject(disk),
                        String.valueOf(from),
                        String.valueOf(to - 1));
            }
        } finally {
            disk.delete(TEMPORARY);
        }
    }

    /** Returns the size of the new file; 0 if the source lacks a record. */
    private long write(long from, long to, long timeBefore) throws IOException {
        try (DiskFile file = folder.disk().create(TEMPORARY)) {
            ByteArrayOutputStream block = new ByteArrayOutputStream();
            block.writeBytes(
                    StreamFileFormat.table(StreamFileFormat.RECORDS_MAGIC, from, timeBefore));
            long size = 0;
            for (long at = from; at < to; ) {
                long[] count = {0};
                long next =
                        source.read(
                                at,
                                (int) Math.min(to - at, Integer.MAX_VALUE),
                                BLOCK_BYTES,
                                (offset, time, header, body) -> {
                                    count[0]++;
                                    block.writeBytes(
                                            StreamRecordFormat.encode(offset, time, header, body));
                                });
                if (count[0] == 0 || next != at + count[0]) {
                    return 0;
                }
                file.write(ByteBuffer.wrap(block.toByteArray()), size);
                size += block.size();
                block.reset();
                at = next;
            }
            file.force();
            return size;
        }
    }

    /* The chain's monitor keeps a trim or a close from coming between the files and the chain. */
    private boolean replace(Optional<StreamFile> old, StreamFile mended, long end)
            throws IOException {
        synchronized (log.chain()) {
            if (log.chain().isClosed() || log.chain().first() >= end) {
                return false;
            }
            if (old.isPresent()) {
                old.get().delete();
            }
            folder.disk().delete(mended.indexName());
            folder.disk().rename(TEMPORARY, mended.name());
            log.reader().forgetEnds();
            log.chain().replace(old, mended);
            log.damage().mended(old.map(file -> file.base).orElse(0L), end);
            return true;
        }
    }
}
