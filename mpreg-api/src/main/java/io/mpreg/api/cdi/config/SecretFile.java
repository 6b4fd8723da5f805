package io.mpreg.api.cdi.config;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A file that holds one secret. It is read on every use, so the secret can be rotated.
 *
 * @param key the configuration key that names the file
 * @param path the path of the file
 */
record SecretFile(String key, String path) {

    /**
     * Returns the current content without surrounding white space.
     *
     * @throws MpregException {@link ErrorCode#BAD_CONFIGURATION} if the file cannot be read
     */
    String text() {
        try {
            return Files.readString(Path.of(path)).strip();
        } catch (IOException | RuntimeException e) {
            throw MpregException.of(
                    ErrorCode.BAD_CONFIGURATION,
                    key + ": the file '" + path + "' cannot be read: " + e,
                    Map.of("key", key),
                    e);
        }
    }
}
