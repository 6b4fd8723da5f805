package io.mpreg.wire.text;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;

/**
 * A file that holds one secret, as {@link SavedText} with any white space around it. It is read on
 * every use, so the secret can be rotated.
 *
 * <p><b>Failure.</b> {@link ErrorCode#BAD_CONFIGURATION}, with key, path and cause but nothing of
 * the content.
 *
 * @param key the configuration key or the option that names the file
 * @param path the path of the file
 */
public record SecretFile(String key, String path) {

    private static final int MAX_BYTES = 1 << 20;

    /** Returns a password or token, which has at most one line. */
    public String text() {
        String text;
        try {
            text = SavedText.decode(read()).strip();
        } catch (MalformedTextException e) {
            throw refusal(String.valueOf(e.getMessage()));
        }
        if (text.lines().count() > 1) {
            throw refusal("it has more than one line, and must hold nothing but the secret");
        }
        return text;
    }

    /** Returns a shared key: the same bytes for a text however it was saved, or binary content. */
    public byte[] bytes() {
        byte[] content = read();
        try {
            return SavedText.decode(content)
                    .strip()
                    .replace("\r\n", "\n")
                    .getBytes(StandardCharsets.UTF_8);
        } catch (MalformedTextException binary) {
            // This character set keeps every byte.
            return new String(content, StandardCharsets.ISO_8859_1)
                    .strip()
                    .getBytes(StandardCharsets.ISO_8859_1);
        }
    }

    private byte[] read() {
        try {
            Path file = Path.of(path);
            if (!Files.isReadable(file) || Files.isDirectory(file)) {
                throw refusal("there is no readable file " + file.toAbsolutePath());
            }
            try (InputStream in = Files.newInputStream(file)) {
                byte[] content = in.readNBytes(MAX_BYTES + 1);
                if (content.length > MAX_BYTES) {
                    throw refusal("it is larger than 1 MiB");
                }
                return content;
            }
        } catch (IOException | InvalidPathException e) {
            throw refusal(e.toString());
        }
    }

    /** Creates the error for content that is no valid secret. */
    public MpregException refusal(String reason) {
        return MpregException.of(
                ErrorCode.BAD_CONFIGURATION,
                key + ": the file '" + path + "' cannot be read: " + reason,
                Map.of("key", key));
    }
}
