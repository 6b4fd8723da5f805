package io.mpreg.cli.install;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Terminal;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command that writes a first project. */
@Command(
        name = "new",
        description =
                "Writes a Maven project with a queue, a database and tests, for Open Liberty and WildFly.")
public final class NewCommand implements Runnable {

    @Parameters(
            paramLabel = "FOLDER",
            description = "A new or empty folder, whose name is the project's.")
    Path folder = Path.of("");

    @Option(
            names = "--group",
            paramLabel = "ID",
            description = "The groupId, which also leads the Java package.")
    String group = "";

    @Option(
            names = "--repository",
            paramLabel = "URL",
            description = "The Maven repository with MPREG. Default: that of this release.")
    @Nullable URI repository;

    private final Terminal terminal;

    public NewCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void run() {
        Path project = folder.toAbsolutePath().normalize();
        try {
            if (Files.isRegularFile(project)
                    || !Plan.list(project, "(?s)(?!\\.git$|\\.DS_Store$).*").isEmpty()) {
                throw CommandFailure.of(
                        ErrorCode.CONFLICT.id(),
                        project + " is not an empty folder; choose another name, or empty it");
            }

            starter(String.valueOf(project.getFileName())).writeTo(project);
        } catch (IOException e) {
            throw CommandFailure.ofFile(project, e);
        }
        terminal.result(
                Row.of("folder", project.toString()),
                "Created " + folder + ". Run mvn liberty:dev there; its README.md has the rest.");
    }

    private Starter starter(String name) throws IOException {
        if (!name.matches("[A-Za-z][\\w.-]{0,63}")
                || name.matches("(?i)mpreg|health|metrics|java")) {
            throw CommandFailure.wrongUse(
                    "'"
                            + name
                            + "' cannot name an application; begin with a letter, use a-z, digits, '.', _ and -, and avoid mpreg, health, metrics and java");
        }
        String javaPackage =
                Stream.of(
                                ((group.isEmpty() ? "" : group + ".") + name.replace(".", ""))
                                        .toLowerCase(Locale.ROOT)
                                        .replace("-", "")
                                        .split("\\.", -1))
                        .map(part -> SourceVersion.isKeyword(part) ? part + "_" : part)
                        .collect(Collectors.joining("."));
        if (!group.matches("[\\w.-]*") || !SourceVersion.isName(javaPackage)) {
            throw CommandFailure.wrongUse(
                    "--group is '" + group + "', should be a name such as com.example");
        }
        URI url =
                repository == null
                        ? Release.own().repository(Release.version()).orElse(null)
                        : repository;
        if (url != null && !url.isAbsolute()) {
            throw CommandFailure.wrongUse("--repository must begin with https: or file:");
        }
        return new Starter(name, group.isEmpty() ? "org.example" : group, javaPackage, url);
    }
}
