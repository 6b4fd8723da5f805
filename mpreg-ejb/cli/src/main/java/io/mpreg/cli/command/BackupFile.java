package io.mpreg.cli.command;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Terminal;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.backup.BackupReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The reading of a backup on this machine. */
final class BackupFile {
    private BackupFile() {}

    /** Receives the bytes that pass. */
    interface Tap {
        void passed(byte[] bytes, int from, int count) throws IOException;
    }

    /** Returns a stream that shows its bytes to a tap. */
    static InputStream tapped(InputStream source, Tap tap) {
        return new FilterInputStream(source) {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
            }

            @Override
            public int read(byte[] bytes, int from, int most) throws IOException {
                int count = in.read(bytes, from, most);
                if (count > 0) {
                    tap.passed(bytes, from, count);
                }
                return count;
            }
        };
    }

    /** Verifies a backup, and returns its report. The progress is that of each queue in turn. */
    static Row verify(InputStream bytes, Terminal terminal, boolean progress) throws IOException {
        BackupReader reader = new BackupReader(bytes);
        long done = 0;
        long total = 0;
        BackupBlock block;
        for (block = reader.next(); block.kind() != BackupBlock.Kind.END; block = reader.next()) {
            total += block.kind() == BackupBlock.Kind.QUEUE ? block.count() : 0;
            done += block.kind() == BackupBlock.Kind.MESSAGES ? block.count() : 0;
            total = block.kind() == BackupBlock.Kind.QUEUE_END ? done : total;
            if (progress && total > 0) {
                terminal.progress(done, total, false);
            }
        }
        if (progress && total > 0) {
            terminal.progress(done, total, true);
        }
        return new Row(block.fields().fields())
                .with("bytes", reader.position())
                .with("checksum", reader.checksum());
    }

    /** Returns the lines that describe a backup, behind a first word. */
    static List<String> describe(String first, Row report) {
        List<String> lines = new ArrayList<>();
        lines.add(
                first
                        + " "
                        + Formats.count((long) report.number("messages"), "message")
                        + " of "
                        + Formats.count(report.rows("queues").size(), "queue")
                        + (report.number("workflows") > 0
                                ? ", "
                                        + Formats.count(
                                                (long) report.number("workflows"), "workflow")
                                : "")
                        + " and "
                        + Formats.count((long) report.number("counters"), "counter")
                        + ", of cluster "
                        + report.text("cluster")
                        + " at "
                        + report.text("createdAt")
                        + " (checksum "
                        + report.text("checksum")
                        + ").");
        report.texts("leftOut").forEach(what -> lines.add("Not in the backup: " + what + "."));
        return lines.stream().map(Formats::printable).toList();
    }

    static CommandFailure failure(Path file, IOException cause) {
        return CommandFailure.of(
                ErrorCode.STORAGE.id(),
                file + ": " + cause.getClass().getSimpleName() + ": " + cause.getMessage());
    }
}
