package io.mpreg.cli.command;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Verifies a backup, uploads it, shows the node's plan, and follows the restore. */
@Command(
        name = "restore",
        description = "Restores a backup into the running cluster. Repeat it if it breaks off.")
public final class RestoreCommand extends BaseCommand implements Runnable {
    private static final long POLL_MS = 200;
    private static final int PART_BYTES = 4 << 20;

    @Parameters(paramLabel = "FILE", description = "The backup; - for the standard input.")
    Path file = Path.of("");

    @Option(
            names = "--queue",
            paramLabel = "PATTERN",
            description = "Only these queues, without counters and definitions. May be repeated.")
    List<String> queues = new ArrayList<>();

    @Option(
            names = "--rename",
            paramLabel = "OLD=NEW",
            description = "Restores a queue under another name. May be repeated.")
    Map<String, String> rename = new LinkedHashMap<>();

    @Option(
            names = "--merge",
            description =
                    "Also restores into queues that have messages, adding those that they lack.")
    boolean merge;

    @Option(
            names = "--dry-run",
            description = "Makes all checks, shows the plan, and changes nothing.")
    boolean dryRun;

    @Option(
            names = "--verify",
            description = "Only checks that the file is whole. It needs no node.")
    boolean verify;

    @Mixin Confirmation confirmation = new Confirmation();

    public RestoreCommand(Connector connector) {
        super(connector);
    }

    @Override
    public void run() {
        if (!file.toString().equals("-")) {
            runOnFile();
            return;
        }
        // It is read twice, and only its owner can read a temporary file.
        try {
            file = Files.createTempFile("mpreg-", ".backup");
            file.toFile().deleteOnExit();
            try {
                try (OutputStream copy = Files.newOutputStream(file)) {
                    terminal.in().transferTo(copy);
                }
                runOnFile();
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw BackupFile.failure(file, e);
        }
    }

    private void runOnFile() {
        if (!Files.isRegularFile(file)) {
            throw CommandFailure.wrongUse("there is no file " + file);
        }
        if (verify && (merge || dryRun || !queues.isEmpty() || !rename.isEmpty())) {
            throw CommandFailure.wrongUse("--verify takes no other option of a restore");
        }
        try {
            Row report;
            try (InputStream bytes = Files.newInputStream(file)) {
                report = BackupFile.verify(bytes, terminal, false);
            }
            if (verify) {
                terminal.result(report, BackupFile.describe("The file is whole. It has", report));
                return;
            }
            BackupFile.describe("The file has", report).forEach(terminal::note);
            restore(Files.size(file));
        } catch (IOException e) {
            throw BackupFile.failure(file, e);
        }
    }

    private void upload(String id, long size) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            for (long offset = 0; offset < size; offset += PART_BYTES) {
                rest().upload(
                                RestClient.withQuery(
                                        RestClient.path("restores", id, "parts"),
                                        Row.of("offset", offset)),
                                bytes.readNBytes(PART_BYTES));
                if (size > PART_BYTES) {
                    terminal.progress(
                            Math.min(size, offset + PART_BYTES) >> 20,
                            size >> 20,
                            offset + PART_BYTES >= size);
                }
            }
        }
    }

    private void restore(long size) throws IOException {
        String id =
                rest().upload(RestClient.withQuery("restores", Row.of("size", size)), new byte[0])
                        .text("restore");
        Row options = Row.of("queues", queues, "rename", rename, "merge", merge);
        String run = RestClient.path("restores", id, "run");
        boolean keep = false;
        try {
            upload(id, size);
            Row plan = rest().send("POST", run, options.with("dryRun", true));
            List<String> lines = new ArrayList<>();
            plan.rows("plan")
                    .forEach(
                            queue ->
                                    lines.add(
                                            queue.text("way").toLowerCase(Locale.ROOT)
                                                    + " "
                                                    + queue.text("queue")
                                                    + ": "
                                                    + Formats.count(
                                                            (long) queue.number("messages"),
                                                            "message")));
            plan.texts("notes").forEach(note -> lines.add("Note: " + note + "."));
            lines.replaceAll(Formats::printable);
            if (dryRun) {
                terminal.result(plan, lines);
                return;
            }
            lines.forEach(terminal::note);
            confirmation.require(
                    terminal,
                    "This restores "
                            + Formats.count((long) plan.number("total"), "message")
                            + ". Their queues are paused meanwhile.");
            Row begun = rest().send("POST", run, options);
            // The node goes on if this command loses it.
            keep = true;
            Row end = follow(id, begun);
            keep = false;
            report(end, plan);
        } finally {
            if (!keep) {
                discard(id);
            }
        }
    }

    private Row follow(String id, Row begun) {
        Row state = begun;
        while (state.text("phase").equals("RESTORING")) {
            try {
                Thread.sleep(POLL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw CommandFailure.of(e);
            }
            state = rest().get(RestClient.path("restores", id));
            if (state.number("total") > 0) {
                terminal.progress(
                        (long) state.number("done"),
                        (long) state.number("total"),
                        !state.text("phase").equals("RESTORING"));
            }
        }
        return state;
    }

    private void report(Row end, Row plan) {
        if (!end.text("phase").equals("DONE")) {
            throw CommandFailure.of(
                    end.row("error").text("code"),
                    "the restore broke off, and its queues stay paused: "
                            + end.row("error").text("detail")
                            + ". Repeat the command; it doubles nothing");
        }
        long present = (long) (end.number("done") - end.number("added"));
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "Restored "
                                        + Formats.count((long) end.number("added"), "message")
                                        + " into "
                                        + Formats.count(end.rows("plan").size(), "queue")
                                        + (present > 0
                                                ? "; " + present + " more were there already."
                                                : ".")));
        end.texts("notes").stream()
                .filter(note -> !plan.texts("notes").contains(note))
                .forEach(note -> lines.add(Formats.printable("Note: " + note + ".")));
        terminal.result(end, lines);
    }

    private void discard(String id) {
        try {
            rest().send("DELETE", RestClient.path("restores", id), Row.of());
        } catch (CommandFailure e) {
            terminal.note(
                    "If the node still has the uploaded file, it removes it within 30 minutes.");
        }
    }
}
