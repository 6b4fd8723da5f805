package io.mpreg.cli.command;

import io.mpreg.api.MpregException;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Downloads a backup under a temporary name, and gives it its name once it is verified and on disk.
 */
@Command(
        name = "backup",
        description =
                "Saves the queues, workflows, counters and definitions of a cluster in a file.")
public final class BackupCommand extends BaseCommand implements Callable<Integer> {

    /** The exit code of a backup that lacks queues. */
    private static final int PARTIAL = 4;

    @Parameters(paramLabel = "FILE", description = "The file; - for the standard output.")
    Path file = Path.of("");

    @Option(
            names = "--queue",
            paramLabel = "PATTERN",
            description = "Only these queues, without counters and definitions. May be repeated.")
    List<String> queues = new ArrayList<>();

    @Mixin Confirmation confirmation = new Confirmation();

    public BackupCommand(Connector connector) {
        super(connector);
    }

    @Override
    public Integer call() {
        // The JDK's client reads 16 KiB at a time by default, and takes this only before its first
        // use.
        System.getProperties().putIfAbsent("jdk.httpclient.bufsize", "262144");
        if (isPiped() && terminal.isInteractive()) {
            throw CommandFailure.wrongUse("a backup is binary; redirect the standard output");
        }
        Path folder =
                isPiped()
                        ? Path.of(System.getProperty("java.io.tmpdir"))
                        : file.toAbsolutePath().getParent();
        if (folder == null
                || !Files.isDirectory(folder)
                || (Files.exists(file) && !Files.isRegularFile(file))) {
            throw CommandFailure.wrongUse(file + " must be a file in a folder that exists");
        }
        if (queues.stream().anyMatch(String::isBlank)) {
            throw CommandFailure.wrongUse("--queue must not be empty");
        }
        if (!isPiped() && Files.exists(file)) {
            confirmation.require(terminal, "This replaces " + file + ".");
        }
        try {
            Row report = saveWhatIsServed(folder);
            if (isPiped()) {
                BackupFile.describe("Saved", report).forEach(terminal::note);
            } else {
                terminal.result(report, BackupFile.describe("Saved", report));
            }
            if (isWhole(report)) {
                return 0;
            }
            terminal.note(
                    report.text("file")
                            + " lacks queues. Start their nodes, and repeat the backup.");
            return PARTIAL;
        } catch (IOException e) {
            throw BackupFile.failure(file, e);
        }
    }

    private boolean isPiped() {
        return file.toString().equals("-");
    }

    private static boolean isWhole(Row report) {
        return report.texts("missing").isEmpty();
    }

    private Row saveWhatIsServed(Path folder) throws IOException {
        try {
            return save(folder, false);
        } catch (CommandFailure | MpregException first) {
            if (!CommandFailure.of(first).isOutage()) {
                throw first;
            }
            try {
                return save(folder, true);
            } catch (CommandFailure | MpregException second) {
                // A node of 0.3.0 makes no partial backups.
                throw first;
            }
        }
    }

    private Row save(Path folder, boolean partial) throws IOException {
        // Only its owner can read a temporary file.
        Path part = Files.createTempFile(folder, ".mpreg-", ".part");
        part.toFile().deleteOnExit();
        try {
            Row report;
            try (FileChannel out = FileChannel.open(part, StandardOpenOption.WRITE);
                    InputStream download =
                            rest().download(
                                            RestClient.withQuery(
                                                    "backup",
                                                    Row.of(
                                                            "queue",
                                                            queues.isEmpty()
                                                                    ? null
                                                                    : String.join(",", queues),
                                                            "partial",
                                                            partial ? true : null)))) {
                report = receive(download, out);
                out.force(true);
            }
            if (isPiped()) {
                Files.copy(part, terminal.out());
                return report.with("file", "The backup");
            }
            // An earlier backup may have the only copy of the missing queues.
            Path name =
                    isWhole(report) ? file : file.resolveSibling(file.getFileName() + ".partial");
            Files.move(part, name, StandardCopyOption.ATOMIC_MOVE);
            return report.with("file", name.toString());
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private Row receive(InputStream download, FileChannel out) throws IOException {
        OutputStream copy = new BufferedOutputStream(Channels.newOutputStream(out), 1 << 20);
        try {
            Row report =
                    BackupFile.verify(
                            BackupFile.tapped(
                                    download,
                                    (bytes, from, count) -> {
                                        try {
                                            copy.write(bytes, from, count);
                                        } catch (IOException e) {
                                            throw new UncheckedIOException(e);
                                        }
                                    }),
                            terminal,
                            true);
            copy.flush();
            return report;
        } catch (UncheckedIOException e) {
            throw BackupFile.failure(file, Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw CommandFailure.unreachable(
                    "the backup broke off, and no file was written; the node's audit log may have the reason: "
                            + e.getMessage());
        }
    }
}
