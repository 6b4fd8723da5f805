package io.mpreg.it.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of the repository, named by their paths from its root, with forward slashes. */
final class Repository {

    static final Path ROOT = Path.of("../..");

    private static final Set<String> GENERATED = Set.of("target", "node_modules");
    private static final List<String> FILES = below("").sorted().toList();

    private Repository() {}

    /** Returns the files in whose path a regular expression is found; fails if there is none. */
    static List<String> files(String regex) {
        List<String> found = FILES.stream().filter(Pattern.compile(regex).asPredicate()).toList();
        assertThat(found).as("files like %s", regex).isNotEmpty();
        return found;
    }

    static String text(String file) {
        try {
            return Files.readString(ROOT.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(file, e);
        }
    }

    private static Stream<String> below(String folder) {
        return Stream.of(ROOT.resolve(folder).toFile().listFiles())
                .filter(Repository::isSource)
                .flatMap(
                        file ->
                                file.isDirectory()
                                        ? below(folder + file.getName() + "/")
                                        : Stream.of(folder + file.getName()));
    }

    /* Git, IDEs and the fuzzer keep their own files under names that begin with a dot. */
    private static boolean isSource(File file) {
        String name = file.getName();
        return name.startsWith(".")
                ? name.matches("\\.(ci|mvn|editorconfig|git\\w+)")
                : !GENERATED.contains(name) && !name.endsWith(".iml");
    }
}
