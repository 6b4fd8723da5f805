package io.mpreg.cli.jms;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.jms.archive.Application;
import io.mpreg.cli.jms.declaration.Declarations;
import io.mpreg.cli.jms.declaration.Server;
import io.mpreg.cli.jms.server.ServerFiles;
import io.mpreg.cli.jms.server.ServerFiles.Output;
import io.mpreg.cli.jms.wiring.Choices;
import io.mpreg.cli.jms.wiring.Findings;
import io.mpreg.cli.jms.wiring.Wiring;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import io.mpreg.cli.terminal.Terminal;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Reads an application, and writes what its server needs to run it on the resource adapter. */
@Command(
        name = "configure",
        description =
                "Writes the server's configuration for an application's beans and JNDI names.")
final class ConfigureCommand implements Runnable {
    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "The folder for the files; by default mpreg-jms.")
    Path folder = Path.of("mpreg-jms");

    @Mixin NameOptions options = new NameOptions();

    private final Terminal terminal;

    ConfigureCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void run() {
        Choices choices = options.choices();
        Application application = Application.read(options.archive);
        Declarations declarations = Declarations.of(application, options.server);
        Findings findings = new Findings();
        Wiring wiring = Wiring.of(application, declarations, choices, findings);
        List<Output> outputs =
                ServerFiles.of(options.server, application, declarations, wiring, findings);
        outputs.forEach(this::protectArchive);
        write(outputs);
        Path oldCopy = folder.resolve(application.fileName());
        if (options.server == Server.LIBERTY
                && outputs.size() == 1
                && Files.exists(oldCopy)
                && !isArchive(oldCopy)) {
            findings.note(oldCopy.toString(), "it is not of this run; deploy " + options.archive);
        }
        report(wiring, outputs, findings);
        if (!findings.problems().isEmpty()) {
            throw CommandFailure.of(
                    ErrorCode.NOT_FOUND.id(),
                    "the files are incomplete; follow the remedies and repeat the command");
        }
    }

    private boolean isArchive(Path file) {
        try {
            return Files.exists(file) && Files.isSameFile(file, options.archive);
        } catch (IOException e) {
            throw CommandFailure.ofFile(file, e);
        }
    }

    private void protectArchive(Output output) {
        if (isArchive(folder.resolve(output.name()))) {
            throw CommandFailure.wrongUse(
                    "Liberty needs an amended copy, which would replace %s; choose another --out"
                            .formatted(options.archive));
        }
    }

    /* A server that watches the folder must not see half a file, or one file of two. */
    private void write(List<Output> outputs) {
        try {
            Files.createDirectories(folder);
            try {
                for (Output output : outputs) {
                    try (OutputStream out =
                            new BufferedOutputStream(Files.newOutputStream(draft(output)))) {
                        output.content().writeTo(out);
                    }
                }
                for (Output output : outputs) {
                    Files.move(
                            draft(output),
                            folder.resolve(output.name()),
                            StandardCopyOption.ATOMIC_MOVE);
                }
            } finally {
                for (Output output : outputs) {
                    Files.deleteIfExists(draft(output));
                }
            }
        } catch (IOException e) {
            throw CommandFailure.ofFile(folder, e);
        }
    }

    private Path draft(Output output) {
        return folder.resolve("." + output.name() + ".part");
    }

    private void report(Wiring wiring, List<Output> outputs, Findings findings) {
        List<Row> names =
                wiring.resources().entrySet().stream()
                        .map(
                                entry ->
                                        Row.of(
                                                "jndi", entry.getKey().text(),
                                                "type", entry.getValue().kind().word(),
                                                "name", entry.getValue().name()))
                        .toList();
        List<Row> beans =
                wiring.listeners().stream()
                        .map(
                                each ->
                                        Row.of(
                                                "bean",
                                                each.bean().name(),
                                                "jndi",
                                                each.destination().text()))
                        .toList();
        List<Row> files =
                outputs.stream()
                        .map(
                                each ->
                                        Row.of(
                                                "file",
                                                folder.resolve(each.name()).toString(),
                                                "use",
                                                each.use()))
                        .toList();
        List<String> lines = new ArrayList<>();
        table(lines, names, "jndi", "type", "name");
        table(lines, beans, "bean", "jndi");
        if (lines.isEmpty() && findings.problems().isEmpty()) {
            lines.add("The application declares no bean, destination or factory of its own.");
        }
        if (options.server == Server.LIBERTY) {
            lines.add(
                    "An injected JMSContext, and a factory without a name, use the server's default factory. mpreg jms check shows whether their sends arrive.");
        }
        files.forEach(
                file -> lines.add("Wrote " + file.text("file") + ": " + file.text("use") + "."));
        terminal.result(
                Row.of(
                        "names", names.stream().map(Row::fields).toList(),
                        "beans", beans.stream().map(Row::fields).toList(),
                        "files", files.stream().map(Row::fields).toList(),
                        "objectFilter", wiring.objectFilter(),
                        "notes", findings.notes(),
                        "unresolved", findings.problems()),
                lines);
        if (!terminal.isJson()) {
            findings.notes().forEach(note -> terminal.note("Note: " + note + "."));
            findings.problems().forEach(problem -> terminal.note("Unresolved: " + problem + "."));
        }
    }

    private static void table(List<String> lines, List<Row> rows, String... columns) {
        if (!rows.isEmpty()) {
            lines.addAll(new Table().texts(columns).lines(rows, Integer.MAX_VALUE));
            lines.add("");
        }
    }
}
