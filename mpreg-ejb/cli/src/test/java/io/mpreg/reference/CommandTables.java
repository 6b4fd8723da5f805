package io.mpreg.reference;

import static io.mpreg.reference.ReferencePage.code;
import static io.mpreg.reference.ReferencePage.table;

import io.mpreg.cli.Main;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Terminal;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The commands and the common options of the command line, as its help has them. */
final class CommandTables {
    private CommandTables() {}

    static Map<String, String> regions() throws ReflectiveOperationException {
        Terminal terminal =
                new Terminal(
                        InputStream.nullInputStream(),
                        OutputStream.nullOutputStream(),
                        System.err,
                        Map.of(),
                        false);
        Method commands =
                Main.class.getDeclaredMethod(
                        "commands", Terminal.class, Connector.class, String.class);
        commands.setAccessible(true);
        try (Connector connector = new Connector(terminal)) {
            CommandSpec root =
                    ((CommandLine) commands.invoke(null, terminal, connector, "")).getCommandSpec();
            Stream<List<String>> options =
                    root.options().stream()
                            .map(
                                    option ->
                                            List.of(
                                                    code(usage(option)),
                                                    text(option.description())));
            return Map.of(
                    "options", table(options, "option", "description"),
                    "commands",
                            table(below(root).map(CommandTables::row), "command", "description"));
        }
    }

    private static Stream<CommandSpec> below(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .sorted(Comparator.comparing(CommandSpec::name))
                .flatMap(command -> Stream.concat(Stream.of(command), below(command)))
                .filter(
                        command ->
                                command.subcommands().isEmpty()
                                        || command.userObject() instanceof Runnable
                                        || command.userObject() instanceof Callable);
    }

    private static List<String> row(CommandSpec command) {
        List<String> words =
                new ArrayList<>(List.of(command.qualifiedName().substring("mpreg ".length())));
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
            words.add(parameter.arity().min() == 0 ? "[" + label + "]" : label);
        }
        command.options().stream()
                .filter(option -> option.required() && option.group() == null)
                .forEach(option -> words.add(usage(option)));
        return List.of(
                code(String.join(" ", words)),
                text(command.usageMessage().description()).split("(?<=\\.) ")[0]);
    }

    private static String usage(OptionSpec option) {
        return option.longestName()
                + (option.arity().max() == 0
                        ? ""
                        : " "
                                + option.paramLabel()
                                        .replaceAll("[<>]", "")
                                        .toUpperCase(Locale.ROOT));
    }

    private static String text(String[] lines) {
        return String.join(" ", lines).replace("%n", " ").replace("%%", "%");
    }
}
