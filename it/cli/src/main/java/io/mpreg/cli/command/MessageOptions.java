package io.mpreg.cli.command;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The destination and content of a message that is published or sent. */
final class MessageOptions {
    private static final int MAX_BYTES = 64 << 20;

    @Parameters(index = "0", paramLabel = "NAME", description = "The topic or queue.")
    String destination = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PAYLOAD",
            description = "JSON, other text for a string, or - for the standard input.")
    @Nullable String argument;

    @Option(names = "--file", description = "A file with the payload.")
    @Nullable Path file;

    @Option(
            names = "--content-type",
            paramLabel = "TYPE",
            description = "Sends the bytes unchanged, as this media type.")
    String contentType = Payload.JSON;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME=VALUE",
            description = "A header.")
    Map<String, String> headers = new LinkedHashMap<>();

    @Option(names = "--guarantee", description = "One of ${COMPLETION-CANDIDATES}.")
    Optional<Guarantee> guarantee = Optional.empty();

    @Option(names = "--ttl", description = "The time to live.")
    Optional<Duration> ttl = Optional.empty();

    Payload payload(Terminal terminal) {
        if ((argument == null) == (file == null)) {
            throw CommandFailure.wrongUse(
                    "give either a payload, - for the standard input, or --file");
        }
        byte[] bytes =
                argument == null || argument.equals("-")
                        ? read(terminal)
                        : Payloads.intact(argument).getBytes(StandardCharsets.UTF_8);
        return contentType.equals(Payload.JSON)
                ? Payloads.parse(Payloads.decode(bytes))
                : new Payload(contentType, bytes);
    }

    private byte[] read(Terminal terminal) {
        try (InputStream in = file == null ? terminal.in() : Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw CommandFailure.of(
                        ErrorCode.PAYLOAD_TOO_LARGE.id(),
                        "the payload is larger than " + Formats.size(MAX_BYTES));
            }
            return bytes;
        } catch (IOException e) {
            throw CommandFailure.ofFile(Objects.toString(file, "-"), e);
        }
    }
}
