package io.mpreg.bench.server;

import io.mpreg.bench.UsageException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The two files of one build of MPREG.
 *
 * @param api the jar of the API, which the server loads beside the EAR
 */
public record Build(Path ear, Path api) {

    /** Returns the build of an EAR that lies in an unpacked release or in a built clone. */
    public static Build ofEar(Path file) {
        Path ear = file.toAbsolutePath().normalize();
        if (!Files.isRegularFile(ear)) {
            throw new UsageException("there is no EAR at " + ear);
        }
        Path released = ear.resolveSibling("mpreg-api.jar");
        if (Files.exists(released)) {
            return new Build(ear, released);
        }
        Path clone = ear.resolveSibling("../..").normalize();
        if (!Files.isDirectory(clone.resolve("mpreg-api/target"))) {
            throw new UsageException(
                    ear + " is not in a built clone; put the mpreg-api.jar of its build beside it");
        }
        return new Build(ear, new BuildTree(clone).api());
    }
}
