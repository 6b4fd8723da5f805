package io.mpreg.faults.saga.steps;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.mpreg.history.SagaEntry;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The history that the servers and the check share. Each entry is one appending write, so a kill
 * loses none, and the order of the lines needs no clock.
 */
public record SagaLog(Path folder) {

    /** Returns the file of the entries. */
    public Path file() {
        return folder.resolve("history.log");
    }

    public void append(SagaEntry entry) {
        // An interrupt would close a channel before its write.
        try (OutputStream out = new FileOutputStream(file().toFile(), true)) {
            out.write((entry.line() + "\n").getBytes(US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns true for the first uses of a name, in whichever processes they are. */
    boolean isAmongFirst(String name, int uses) {
        for (int use = 0; use < uses; use++) {
            try {
                Files.createFile(folder.resolve(name + "." + use));
                return true;
            } catch (FileAlreadyExistsException e) {
                // An earlier use has this number.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return false;
    }
}
