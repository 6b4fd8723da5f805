package io.mpreg.it.compatibility;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.util.JavacTask;
import example.Domain;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The first Java block of each how-to guide compiles, with only those imports of MPREG that the
 * page shows. The test is in this module because it has all published jars.
 */
class GuideExamplesTest {
    private static final Path GUIDES = Path.of("../../docs/how-to");
    private static final Pattern BLOCK = Pattern.compile("(?s)```java\\R(.*?)```");

    /* The build compiles and runs these in it/tutorial and in the test kit. */
    private static final Set<String> RUN_ELSEWHERE =
            Set.of("arquillian.md", "processes.md", "test.md");

    private static final String IMPORTS =
            Stream.of(
                            "java.math",
                            "java.time",
                            "java.util",
                            "java.util.concurrent",
                            "jakarta.enterprise.context",
                            "jakarta.inject",
                            "jakarta.persistence",
                            "jakarta.transaction",
                            Domain.class.getName())
                    .map(name -> "import " + name + ".*;")
                    .collect(joining());

    @ParameterizedTest(name = "{0}")
    @MethodSource("pagesWithTheirErrors")
    void theFirstExampleCompiles(String page, List<String> errors) {
        assertThat(errors).as("errors in the first Java block of %s", page).isEmpty();
    }

    static Stream<Arguments> pagesWithTheirErrors() throws IOException {
        List<Example> examples = examples();
        List<Diagnostic<? extends JavaFileObject>> errors = compile(examples);
        return examples.stream().map(example -> Arguments.of(example.page, example.own(errors)));
    }

    private static List<Example> examples() throws IOException {
        List<Example> examples = new ArrayList<>();
        try (Stream<Path> files = Files.list(GUIDES)) {
            for (Path file : files.sorted().toList()) {
                String page = file.getFileName().toString();
                if (page.endsWith(".md") && !RUN_ELSEWHERE.contains(page)) {
                    String text = Files.readString(file);
                    Matcher block = BLOCK.matcher(text);
                    if (block.find()) {
                        // The diagnostics then have the line numbers of the page.
                        String lines = text.substring(0, block.start(1)).replaceAll("[^\n]", "");
                        examples.add(new Example(page, lines + block.group(1)));
                    }
                }
            }
        }
        return examples;
    }

    private static List<Diagnostic<? extends JavaFileObject>> compile(List<Example> examples)
            throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(found, null, null)) {
            List<String> options = List.of("-proc:none");
            ((JavacTask) compiler.getTask(null, files, found, options, null, examples)).analyze();
        }
        return found.getDiagnostics().stream()
                .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
                .toList();
    }

    /** The code of a page, in a package of its own. */
    private static final class Example extends SimpleJavaFileObject {
        final String page;
        private final String code;

        Example(String page, String code) {
            super(URI.create("page:/" + page), Kind.SOURCE);
            this.page = page;
            this.code = code;
        }

        @Override
        public String getCharContent(boolean ignoreEncodingErrors) {
            return "package page_" + page.replaceAll("\\W", "_") + ";" + IMPORTS + code;
        }

        /* A block can have several public types. */
        @Override
        public boolean isNameCompatible(String simpleName, Kind kind) {
            return !simpleName.endsWith("-info");
        }

        /** Returns the errors in this page, and those that belong to none. */
        List<String> own(List<Diagnostic<? extends JavaFileObject>> errors) {
            return errors.stream()
                    .filter(
                            error ->
                                    !(error.getSource() instanceof Example source)
                                            || source.page.equals(page))
                    .map(Object::toString)
                    .toList();
        }
    }
}
