package io.mpreg.cli.backup;

import io.mpreg.cli.command.BaseCommand;
import io.mpreg.cli.command.Confirmation;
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
                "Saves the queues, counters and definitions of the running cluster in a file.")
public final class BackupCommand extends BaseCommand implements Runnable {
    @Parameters(paramLabel = "FILE")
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
    public void run() {
        // The JDK's client reads 16 KiB at a time by default, and takes this only before its first
        // use.
        System.getProperties().putIfAbsent("jdk.httpclient.bufsize", "262144");
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null
                || !Files.isDirectory(folder)
                || (Files.exists(file) && !Files.isRegularFile(file))) {
            throw CommandFailure.wrongUse(file + " must be a file in a folder that exists");
        }
        if (queues.stream().anyMatch(String::isBlank)) {
            throw CommandFailure.wrongUse("--queue must not be empty");
        }
        if (Files.exists(file)) {
            confirmation.require(terminal, "This replaces " + file + ".");
        }
        try {
            Row report = save(folder);
            terminal.result(
                    report.with("file", file.toString()), BackupFile.describe("Saved", report));
        } catch (IOException e) {
            throw BackupFile.failure(file, e);
        }
    }

    private Row save(Path folder) throws IOException {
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
                                                                    : String.join(",", queues))))) {
                report = receive(download, out);
                out.force(true);
            }
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            return report;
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
