package io.mpreg.it.probe.once;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * The file in which all applications note their events in one order, also while the node is away.
 */
public final class Diary {

    /** The resource that holds the file's path. */
    public static final String RESOURCE = "diary.txt";

    private Diary() {}

    static void note(String line) {
        try (InputStream path = requireNonNull(Diary.class.getResourceAsStream("/" + RESOURCE))) {
            Files.writeString(
                    Path.of(new String(path.readAllBytes(), StandardCharsets.UTF_8)),
                    line + "\n",
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the application in whose context the thread runs. */
    @SuppressWarnings("BanJNDI") // a constant name
    static String application() {
        try {
            return InitialContext.doLookup("java:app/AppName");
        } catch (NamingException e) {
            return "none";
        }
    }
}
