package io.mpreg.it.report;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * The outcomes in the XML reports of Surefire and Failsafe.
 *
 * @param failed for each failed test its name, its message and the path of its report
 * @param skipped for each skipped test its name and the reason
 */
record TestResults(int passed, List<String> failed, List<String> skipped) {

    static final TestResults NONE = new TestResults(0, List.of(), List.of());

    private static final int MOST_FAILURES = 10;
    private static final int MOST_CAUSES = 4;
    private static final int LONGEST_MESSAGE = 1200;
    private static final int LONGEST_SKIP = 200;

    /** A failure in the output of Node.js's test runner, where the passed tests come before it. */
    private static final Pattern FAILED_SCRIPT_TEST = Pattern.compile("(?m)^ *(not ok \\d|✖ )");

    /** Reads the reports in a module's build folder, without those of earlier builds. */
    static TestResults read(Path target, Instant since) {
        return Stream.of("surefire-reports", "failsafe-reports")
                .map(folder -> target.resolve(folder).toFile().listFiles())
                .filter(Objects::nonNull)
                .flatMap(Stream::of)
                .filter(file -> file.getName().startsWith("TEST-"))
                .filter(file -> file.lastModified() >= since.toEpochMilli())
                .sorted()
                .map(TestResults::parse)
                .reduce(NONE, TestResults::plus);
    }

    private static TestResults parse(File report) {
        NodeList tests;
        try {
            tests =
                    DocumentBuilderFactory.newDefaultInstance()
                            .newDocumentBuilder()
                            .parse(report)
                            .getElementsByTagName("testcase");
        } catch (IOException | SAXException | ParserConfigurationException e) {
            return new TestResults(0, List.of(report + " cannot be read: " + e), List.of());
        }
        List<String> failed = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        int count = tests.getLength();
        for (int i = 0; i < count; i++) {
            Element test = (Element) tests.item(i);
            describe(test, "failure", "error")
                    .forEach(text -> failed.add(text + "\n    " + report));
            describe(test, "skipped").forEach(skipped::add);
        }
        return new TestResults(count - failed.size() - skipped.size(), failed, skipped);
    }

    /** Returns the test's name and message if it has one of the outcomes. */
    private static Stream<String> describe(Element test, String... outcomes) {
        String name =
                test.getAttribute("classname").replaceFirst(".*\\.", "")
                        + "."
                        + test.getAttribute("name");
        return Stream.of(outcomes)
                .map(outcome -> (Element) test.getElementsByTagName(outcome).item(0))
                .filter(Objects::nonNull)
                .limit(1)
                .map(outcome -> oneLine(name + ": " + message(outcome)) + origin(outcome));
    }

    private static String message(Element outcome) {
        String trace = outcome.getTextContent();
        String message =
                trace.isBlank() ? outcome.getAttribute("message") : trace.split("\n\tat ", 2)[0];
        Matcher failed = FAILED_SCRIPT_TEST.matcher(message);
        return failed.find() ? message.substring(failed.start()) : message;
    }

    /** Returns the causes of a failure, and the first frames in MPREG's code of each. */
    private static String origin(Element outcome) {
        if (outcome.getTagName().equals("skipped")) {
            return "";
        }
        return Stream.of(outcome.getTextContent().split("(?m)^(?=Caused by)"))
                .limit(MOST_CAUSES)
                .flatMap(
                        cause ->
                                cause.lines()
                                        .filter(
                                                line ->
                                                        line.matches(
                                                                "(Caused by|\tat .*io\\.mpreg\\.).*"))
                                        .limit(3))
                .map(line -> "\n    " + oneLine(line))
                .collect(joining());
    }

    private static String oneLine(String text) {
        String line = text.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
        return cut(line, LONGEST_MESSAGE);
    }

    /** Leaves out the middle, because the output of a program has its failure at the end. */
    private static String cut(String line, int longest) {
        return line.length() > longest
                ? line.substring(0, longest / 2)
                        + " ... "
                        + line.substring(line.length() - longest / 2)
                : line;
    }

    TestResults plus(TestResults other) {
        return new TestResults(
                passed + other.passed,
                Stream.concat(failed.stream(), other.failed.stream()).toList(),
                Stream.concat(skipped.stream(), other.skipped.stream()).toList());
    }

    int count() {
        return passed + failed.size() + skipped.size();
    }

    String summary() {
        return passed + " passed, " + failed.size() + " failed, " + skipped.size() + " skipped";
    }

    /** Returns a line for each class with skipped tests. */
    Stream<String> skips() {
        return skipped.stream()
                .collect(groupingBy(test -> test.split("\\.", 2)[0], TreeMap::new, toList()))
                .values()
                .stream()
                .map(
                        tests ->
                                tests.size()
                                        + " skipped, such as "
                                        + cut(tests.get(0), LONGEST_SKIP));
    }

    /** Lists the first failed tests, and counts the others. */
    String failures() {
        int more = failed.size() - MOST_FAILURES;
        return failed.stream()
                .limit(MOST_FAILURES)
                .collect(
                        joining(
                                "\n  ",
                                "Failed tests:\n  ",
                                more > 0 ? "\n  and " + more + " more" : ""));
    }
}
