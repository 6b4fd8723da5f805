package io.mpreg.cli.command;

import io.mpreg.api.Payload;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.json.Utf8;
import io.mpreg.wire.text.MalformedTextException;
import io.mpreg.wire.text.SavedText;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Payloads from what people type or save, and back. */
final class Payloads {
    private Payloads() {}

    /**
     * Reads JSON as JSON and other text as a string. A broken object or array is refused, because
     * it is rarely meant as text.
     */
    static Payload parse(String text) {
        byte[] utf8 = text.strip().getBytes(StandardCharsets.UTF_8);
        try {
            Json.check(utf8);
            return Payload.json(utf8);
        } catch (JsonException e) {
            if (text.strip().matches("(?s)[{\\[].*")) {
                throw CommandFailure.wrongUse(
                        "the value is not JSON: "
                                + e.getMessage()
                                + "; correct it, or put it in double quotes");
            }
            return Payload.json(Json.write(text));
        }
    }

    /** Returns an argument, unless the JVM lost characters of it. */
    static String intact(String argument) {
        if (argument.indexOf('\uFFFD') >= 0) {
            throw CommandFailure.wrongUse(
                    "an argument has characters that the locale cannot read; set LC_ALL=C.UTF-8");
        }
        return argument;
    }

    /** Decodes a saved text and removes the last line break. */
    static String decode(byte[] bytes) {
        try {
            return SavedText.decode(bytes).replaceAll("\\r?\\n\\z", "");
        } catch (MalformedTextException e) {
            throw CommandFailure.wrongUse(
                    "the payload: " + e.getMessage() + ", or send its bytes with --content-type");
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

    /** Returns a payload for people. */
    static String text(Payload payload) {
        return Utf8.isValid(payload.bytes(), 0, payload.size())
                ? payload.text()
                : summary(payload.contentType(), payload.size());
    }

    /** Returns the payload of a REST item for people. */
    static String textOf(Row item) {
        Row payload = item.row("payload");
        return payload.fields().containsKey("base64")
                ? summary(payload.text("contentType"), payload.number("bytes"))
                : payload.text("text");
    }

    private static String summary(String contentType, double bytes) {
        return "(" + Formats.size(bytes) + " of " + contentType + ")";
    }
}
