package io.mpreg.it.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;

/**
 * An entry of {@code left-out.txt}.
 *
 * @param test the binary name of a class, perhaps with {@code #} and a method
 */
record Exclusion(String module, String test) {

    private static final Pattern ENTRY = Pattern.compile("(\\S+) +([\\w.$]+(?:#\\w+)?): +\\S.*");

    static List<Exclusion> read(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Exclusion::parse)
                .toList();
    }

    private static Exclusion parse(String line) {
        Matcher entry = ENTRY.matcher(line);
        if (!entry.matches()) {
            throw new IllegalArgumentException(
                    "left-out.txt has the line '"
                            + line
                            + "'; write MODULE CLASS[#METHOD]: REASON");
        }
        return new Exclusion(entry.group(1), entry.group(2));
    }

    /** Returns whether it names a test, or a class around that test. */
    boolean matches(TestDescriptor found) {
        return found.getSource().filter(this::names).isPresent()
                || found.getParent().filter(this::matches).isPresent();
    }

    private boolean names(TestSource source) {
        return source instanceof MethodSource method
                ? test.equals(method.getClassName() + "#" + method.getMethodName())
                : source instanceof ClassSource type && test.equals(type.getClassName());
    }
}
