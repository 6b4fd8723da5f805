package io.mpreg.cli.command;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.RawPaths;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The payload and the headers of a message that is to be sent. */
record Content(Payload payload, Map<String, String> headers) {
    private static final RawPaths PAYLOAD = RawPaths.of("payload");

    /**
     * Reads a line that {@code --json} printed: a message of {@code sub} or {@code queue consume},
     * or the list of {@code queue browse}. The place names it in an error.
     */
    static List<Content> ofPrinted(String place, String line) {
        try {
            Object tree = Json.message(line.getBytes(StandardCharsets.UTF_8), PAYLOAD);
            Fields printed = new Fields(Fields.of(tree).fields(), Fields.Source.CLIENT);
            if (printed.has("items")) {
                return printed.objects("items").stream()
                        .map(item -> of(item, browsed(place, item)))
                        .toList();
            }
            if (printed.has("payload")) {
                return List.of(of(printed, printed.payload("payload")));
            }
        } catch (JsonException | MpregException | IllegalArgumentException e) {
            throw CommandFailure.wrongUse(place + ": " + e.getMessage());
        }
        throw CommandFailure.wrongUse(
                place + " is no message that --json printed; --lines sends plain payloads");
    }

    private static Payload browsed(String place, Fields item) {
        Fields view = item.object("payload");
        if (view.flag("truncated")) {
            throw CommandFailure.wrongUse(
                    place
                            + ": browse has cut message "
                            + item.text("messageId")
                            + "; consume prints it whole");
        }
        return new Payload(
                view.text("contentType"),
                view.has("base64")
                        ? Base64.getDecoder().decode(view.text("base64"))
                        : view.text("text").getBytes(StandardCharsets.UTF_8));
    }

    /* The node's own headers describe the first sending. */
    private static Content of(Fields message, Payload payload) {
        Map<String, String> headers = new HashMap<>(message.headers().values());
        headers.keySet().removeIf(Content::isOfTheNode);
        return new Content(payload, headers);
    }

    /* Types, carried values and the headers of Jakarta Messaging say how to read the message. */
    private static boolean isOfTheNode(String name) {
        return name.equals(Headers.PRINCIPAL)
                || (name.startsWith("mpreg.")
                        && !name.equals(Headers.TYPES)
                        && !name.startsWith(Headers.CARRIED)
                        && !name.startsWith("mpreg.jms."));
    }
}
