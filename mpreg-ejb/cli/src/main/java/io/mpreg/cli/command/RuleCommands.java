package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The verbs of {@code rule}. */
@Command(name = "rule", description = "Permission rules, which change on all nodes at once.")
public final class RuleCommands extends BaseCommand {
    public RuleCommands(Connector connector) {
        super(connector);
    }

    @Command(
            aliases = "list",
            description = "Lists the rules of the registry and of the node's configuration.")
    void ls(@Mixin ListOptions options) {
        Row page = options.list(rest(), "rules", Row.of());
        terminal.table(page, new Table().texts("rule", "source", "by", "text"));
        if (!terminal.isJson()) {
            page.rows("items")
                    .forEach(
                            rule ->
                                    rule.texts("warnings")
                                            .forEach(
                                                    warning ->
                                                            terminal.note(
                                                                    rule.text("rule")
                                                                            + " "
                                                                            + warning)));
        }
    }

    @Command(description = "Adds a rule, or replaces the stored one of that name.")
    void put(
            @Parameters(index = "0", paramLabel = "RULE") String rule,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "TEXT",
                            description =
                                    "allow|deny ACTIONS on PATTERNS to SUBJECTS [except SUBJECTS], in quotes because of # and *.")
                    List<String> words,
            @Mixin Confirmation confirmation) {
        confirmation.require(
                terminal,
                "This puts "
                        + rule
                        + " in force on all nodes. Subscriptions, consumers and functions that lose their right end.");
        Row reply =
                rest().send("PUT", path("rules", rule), Row.of("text", String.join(" ", words)));
        AccessReport.print(
                terminal,
                reply,
                (reply.text("created").equals("true") ? "Created " : "Replaced ") + rule + ".");
    }

    @Command(aliases = "delete", description = "Removes a rule of the registry.")
    void rm(@Parameters(paramLabel = "RULE") String rule, @Mixin Confirmation confirmation) {
        confirmation.require(
                terminal,
                "This removes "
                        + rule
                        + " from all nodes. Callers gain what it has denied, and their roles or other rules decide what it has allowed.");
        AccessReport.print(
                terminal,
                rest().send("DELETE", path("rules", rule), Row.of()),
                "Removed " + rule + ".");
    }
}
