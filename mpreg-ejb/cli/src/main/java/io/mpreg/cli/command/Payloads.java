package io.mpreg.cli.command;

import io.mpreg.api.Payload;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.json.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;

/** Payloads from what people type or save, and back. */
final class Payloads {
    /** An object or array, perhaps behind invisible characters, comments or a Markdown fence. */
    private static final Pattern MEANT_AS_JSON =
            Pattern.compile("(?:[\\s\\p{Z}\\p{Cf}]|```\\w*|//.*|/\\*(?s:.*?)\\*/)*+[{\\[]");

    private Payloads() {}

    /**
     * Reads JSON as JSON and other text as a string. A broken object or array is refused, because
     * it is rarely meant as text.
     */
    static Payload parse(String text) {
        return isJson(text) || MEANT_AS_JSON.matcher(text).lookingAt()
                ? parseJson("the value", text)
                : Payload.json(Json.write(text));
    }

    /** Reads text that must be JSON; the place names it in the error. */
    static Payload parseJson(String place, String text) {
        byte[] utf8 = text.strip().getBytes(StandardCharsets.UTF_8);
        try {
            Json.check(utf8);
            return Payload.json(utf8);
        } catch (JsonException e) {
            throw CommandFailure.wrongUse(
                    place + ": " + e.getMessage() + "; " + remedy(text.strip()));
        }
    }

    private static String remedy(String text) {
        if (text.lines().findFirst().filter(Payloads::isJson).isPresent()) {
            return "a file is one payload, unless pub or queue send get --lines for JSON Lines, or --from-json for what --json printed";
        }
        if (MEANT_AS_JSON.matcher(text).lookingAt() && "{[".indexOf(text.charAt(0)) < 0) {
            return String.format(
                    "remove the comment, fence or invisible character before the JSON, which begins with U+%04X",
                    text.codePointAt(0));
        }
        return "correct it, or put it in double quotes";
    }

    private static boolean isJson(String text) {
        try {
            Json.check(text.strip().getBytes(StandardCharsets.UTF_8));
            return true;
        } catch (JsonException e) {
            return false;
        }
    }

    /** Returns a payload as the JSON protocol has it. */
    static Object json(Payload payload) {
        return payload.isJson()
                ? new RawJson(payload.bytes())
                : Row.of(
                                "$bytes",
                                Base64.getEncoder().encodeToString(payload.bytes()),
                                "contentType",
                                payload.contentType())
                        .fields();
    }

    /**
     * Returns a payload as one line that loses nothing: text with control characters as a JSON
     * string, and other bytes in Base64.
     */
    static String text(Payload payload) {
        if (!isText(payload)) {
            return new String(Json.write(json(payload)), StandardCharsets.UTF_8);
        }
        String text = payload.text();
        return payload.isJson() || Formats.printable(text).equals(text)
                ? text
                : new String(Json.write(text), StandardCharsets.UTF_8);
    }

    /** Returns a payload for somebody who only watches: of bytes that are no text, their size. */
    static String glimpse(Payload payload) {
        return isText(payload) ? text(payload) : summary(payload.contentType(), payload.size());
    }

    private static boolean isText(Payload payload) {
        return Utf8.isValid(payload.bytes(), 0, payload.size());
    }

    /** Returns the payload of a REST item for people, and marks where the node has cut it. */
    static String textOf(Row item) {
        Row payload = item.row("payload");
        if (payload.fields().containsKey("base64")) {
            return summary(payload.text("contentType"), payload.number("bytes"));
        }
        return payload.text("truncated").equals("true")
                ? payload.text("text")
                        + "… (cut; "
                        + Formats.size(payload.number("bytes"))
                        + " in all)"
                : payload.text("text");
    }

    private static String summary(String contentType, double bytes) {
        return "(" + Formats.size(bytes) + " of " + contentType + ")";
    }
}
