package io.mpreg.cli.command;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Terminal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The destination and content of the messages that are published or sent. */
final class MessageOptions {
    private static final int MAX_WINDOW = 256;

    @Parameters(index = "0", paramLabel = "NAME", description = "The topic or queue.")
    String destination = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PAYLOAD",
            description = PayloadSource.ARGUMENT)
    @Nullable String argument;

    @Mixin PayloadSource source = new PayloadSource();

    @Option(names = "--lines", description = "Sends each line as a message, as in JSON Lines.")
    boolean lines;

    @Option(
            names = "--from-json",
            description = "Sends the messages that sub, consume or browse printed with --json.")
    boolean printed;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME=VALUE",
            description = "A header. -H mpreg.types=amount=int makes the header amount a number.")
    Map<String, String> headers = new LinkedHashMap<>();

    @Mixin CarriedOption carried = new CarriedOption();

    @Option(names = "--guarantee", description = "One of ${COMPLETION-CANDIDATES}.")
    Optional<Guarantee> guarantee = Optional.empty();

    @Option(names = "--ttl", description = "The time to live.")
    Optional<Duration> ttl = Optional.empty();

    /** Reads all messages, and then sends one after the other until one fails. */
    void forEach(Terminal terminal, BiConsumer<Payload, Headers> send) {
        forEach(terminal, 1, (payload, merged) -> () -> send.accept(payload, merged));
    }

    /**
     * Sends with some messages under way at once.
     *
     * @param start begins a send, and returns the wait for its confirmation
     */
    void forEach(Terminal terminal, int window, BiFunction<Payload, Headers, Runnable> start) {
        if (window < 1 || window > MAX_WINDOW) {
            throw CommandFailure.wrongUse("--window must be from 1 to " + MAX_WINDOW);
        }
        List<Content> all = contents(terminal);
        ArrayDeque<Runnable> open = new ArrayDeque<>();
        int sent = 0;
        try {
            for (; sent < all.size(); sent++) {
                while (open.size() < Math.min(window, all.size() - sent)) {
                    Content content = all.get(sent + open.size());
                    Map<String, String> merged = new HashMap<>(content.headers());
                    merged.putAll(headers);
                    merged.putAll(carried.headers());
                    open.add(start.apply(content.payload(), new Headers(merged)));
                }
                open.remove().run();
            }
        } finally {
            if (sent < all.size() && all.size() > 1) {
                terminal.note(
                        "The node has confirmed the first "
                                + sent
                                + " of "
                                + all.size()
                                + " messages."
                                + (open.isEmpty()
                                        ? ""
                                        : " It may have " + open.size() + " later ones too."));
            }
        }
    }

    private List<Content> contents(Terminal terminal) {
        if (printed && (lines || source.contentType != null)) {
            throw CommandFailure.wrongUse("--from-json takes neither --lines nor --content-type");
        }
        if (printed) {
            return source.lines(terminal, argument, Content::ofPrinted).stream()
                    .flatMap(List::stream)
                    .toList();
        }
        List<Payload> payloads =
                lines
                        ? source.lines(terminal, argument, source::line)
                        : List.of(source.whole(terminal, argument));
        return payloads.stream().map(payload -> new Content(payload, Map.of())).toList();
    }
}
