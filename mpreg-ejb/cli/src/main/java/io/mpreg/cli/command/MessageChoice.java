package io.mpreg.cli.command;

import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Terminal;
import io.mpreg.wire.text.MalformedTextException;
import io.mpreg.wire.text.SavedText;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The messages that a file names by their ids or ordering keys. It may list all orders, which are
 * too many for a request, so the command chooses among the messages that the node lists.
 */
record MessageChoice(Set<String> lines) {

    static final String DESCRIPTION =
            "Only the messages whose id or ordering key is a line of this file; - for the standard input.";

    /* An export of one column may have padding or quotes. */
    static MessageChoice read(Terminal terminal, Path file) {
        try {
            return new MessageChoice(
                    SavedText.decode(InputFile.read(terminal, file))
                            .lines()
                            .map(String::strip)
                            .flatMap(line -> Stream.of(line, line.replaceFirst("^\"(.*)\"$", "$1")))
                            .filter(line -> !line.isEmpty())
                            .collect(Collectors.toSet()));
        } catch (MalformedTextException e) {
            throw CommandFailure.wrongUse(file + ": " + e.getMessage());
        }
    }

    /** Returns the ids of those messages that the file names. */
    List<String> idsAmong(List<Row> messages) {
        return messages.stream().filter(this::names).map(one -> one.text("id")).toList();
    }

    private boolean names(Row message) {
        return lines.contains(message.text("orderingKey").strip())
                || lines.contains(message.text("id"))
                || lines.contains(message.text("id").toLowerCase(Locale.ROOT));
    }
}
