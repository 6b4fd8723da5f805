package io.mpreg.engine.definitions;

import static io.mpreg.engine.definitions.DefinitionsFixture.SAMPLE;
import static io.mpreg.engine.definitions.DefinitionsFixture.file;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Shapes;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionsFileTest {

    private static Map<String, Object> queue(String settings) {
        QueueSpec spec =
                file("{'queues':{'q':{" + settings + "}}}").queues().get("q").value().spec();
        return Shapes.QUEUE.settings(spec);
    }

    @Test
    void aFileAsEditorsSaveItHasTheSameContent() {
        String commented =
                "// top\n"
                        + SAMPLE.replace("\": {\n", "\": { /* a \" and\n a // */ // b /*\n")
                        + "// end";
        List<byte[]> variants =
                List.of(
                        ("\uFEFF" + SAMPLE).getBytes(UTF_8),
                        SAMPLE.getBytes(UTF_16),
                        SAMPLE.replace("\n", "\r\n").getBytes(UTF_16LE),
                        commented.replace('\n', '\r').getBytes(UTF_8),
                        SAMPLE.replace("  ", "\u00A0").getBytes(UTF_8),
                        SAMPLE.replaceAll("(\n *})", ",$1").replace("\"]", "\",]").getBytes(UTF_8));

        assertThat(variants)
                .extracting(bytes -> DefinitionsFile.read(bytes).fingerprint())
                .containsOnly(file(SAMPLE).fingerprint());
        assertThat(file(SAMPLE.replace("// Söhne", "")).fingerprint())
                .isNotEqualTo(file(SAMPLE).fingerprint());
    }

    @Test
    void theReaderOfTheProtocolStaysStrict() {
        for (String text : List.of("{\"a\":1,}", "[1,]", "{} // no")) {
            assertThatThrownBy(() -> Json.parse(text.getBytes(UTF_8)))
                    .isInstanceOf(JsonException.class);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    'ttl':'1h 30 min'                  | ttl         | 90m
                    'ttl':'PT36H'                      | ttl         | 36h
                    'ttl':'1.5 Seconds'                | ttl         | 1500ms
                    'ttlMs':60000                      | ttl         | 1m
                    'ttlMs':9223372036854775807        | ttl         | 36500d
                    'retainMs':86400000                | retainTime  | 1d
                    'retainBytes':'1.5 GB'             | retainBytes | 1500MB
                    'retainBytes':1048576              | retainBytes | 1MiB
                    'retainBytes':1025                 | retainBytes | 1025
                    'maxDepth':1e6                     | maxDepth    | 1000000
                    'type':'priority','maxDepth':null  | type        | PRIORITY
                    """)
    void valuesAreReadAsPeopleWriteThemAndHaveOneSpelling(String given, String key, String value) {
        assertThat(queue(given)).containsOnlyKeys(key);
        assertThat(queue(given).get(key)).hasToString(value);
    }

    /* A tilde stands for a line break. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    ``                                           | line 1: the file is empty
                    ~// only this~                               | line 1: the file is empty
                    ~[]                                          | line 2: the file must be an object
                    {~'queues':{~                                | line 2: not JSON: the text ends too early; is the file cut off
                    {~/* open~}                                  | line 2: the comment that begins here has no end
                    {'queues':{'a':{}~'b':{}}}                   | line 2: not JSON: a comma or the end of the object should be here, at "b"
                    {'queues':{~'a:{}}}~                         | line 2: not JSON: a control character inside a string, at the end of the line
                    {~queues:{}}                                 | line 2: not JSON: a field name in quotes should be here, at queues
                    {'queues':{,}}                               | line 1: not JSON: a field name
                    {}~{}                                        | line 2: not JSON: text after the end
                    {'queues':{'a':{},~~'a':{}}}                 | line 3: the key 'a' is also in line 1
                    {~'Queue':{}}                                | line 2: there is no section 'Queue'; did you mean 'queues'?
                    {~'bindings':{}}                             | line 2: bindings belong into their queue
                    {~'queues':[]}                               | line 2: 'queues' must be an object
                    {'queues':{~'a':null}}                       | line 2: queue 'a': it must be an object of settings
                    {'queues':{'a':{~'max-retrys':1}}}           | line 2: queue 'a': there is no setting 'max-retrys'; did you mean 'maxRetries'?
                    {'queues':{'a':{~'binding':'x'}}}            | line 2: queue 'a': there is no setting 'binding'; did you mean 'bindings'?
                    {'queues':{'a':{~'maxDepthMs':1}}}           | line 2: queue 'a': there is no setting 'maxDepthMs'
                    {'queues':{'a':{~'ttl':30}}}                 | line 2: queue 'a': ttl: '30' is not a duration with a unit
                    {'queues':{'a':{~'ttl':'1us'}}}              | line 2: queue 'a': ttl: '1us' is not a whole number of milliseconds
                    {'queues':{'a':{~'retainTime':'6M'}}}        | line 2: queue 'a': retainTime: '6M' may mean minutes or months
                    {'queues':{'a':{'ttl':0,~'ttlMs':0}}}        | line 2: queue 'a': ttl: it is also given as ttlMs
                    {'queues':{'a':{~'retainBytes':'1,5GB'}}}    | line 2: queue 'a': retainBytes: '1,5GB' is not a size
                    {'queues':{'a':{~'ackTimeout':0}}}           | line 2: queue 'a': ackTimeout: it must be at least 1 ms
                    {'queues':{'a':{~'replicas':2}}}             | line 2: queue 'a': replicas: it must be 1, 3, 5 or 7
                    {'queues':{'a':{~'groups':[1]}}}             | line 2: queue 'a': groups: it must be a list of strings
                    {'queues':{~'mpreg.a':{}}}                   | line 2: queue 'mpreg.a': queue: the names below 'mpreg.' belong to the node
                    {'queues':{'a':{'bindings':[~'x..y']}}}      | line 2: binding 'a x..y':
                    {'queues':{'a':{'bindings':{'x':{~'selector':'>'}}}}} | line 2: binding 'a x':
                    {'regions':{'r':{~'mode':'shared'}}}         | line 2: region 'r': mode: 'shared' is not one of
                    {'policies':{~'p':{}}}                       | line 2: policy 'p': pattern: it is missing
                    {'schedules':{'s':{'queue':'q',~'cron':'61 * * * *'}}} | line 2: schedule 's': cron:
                    {'schedules':{'s':{'every':'1s',~'topic':'mpreg.x'}}}  | line 2: schedule 's': topic: the names below
                    """)
    void aWrongFileIsRefusedByLine(String text, String message) {
        assertThatThrownBy(() -> file(text.replace("~", "\r\n")))
                .isInstanceOf(MpregException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void aFileInAnotherEncodingIsRefusedInTheLineOfItsFirstSuchCharacter() {
        long line = SAMPLE.substring(0, SAMPLE.indexOf('ü')).lines().count();

        assertThatThrownBy(() -> DefinitionsFile.read(SAMPLE.getBytes(ISO_8859_1)))
                .hasMessageStartingWith("line " + line + ": the file cannot be read");
    }

    @Test
    void aRefusalListsFiftyProblemsAndCountsTheOthers() {
        String text =
                IntStream.range(0, 60)
                        .mapToObj(i -> "'q" + i + "':{'no':1}")
                        .collect(Collectors.joining(",\n", "{'queues':{", "}}"));

        assertThatThrownBy(() -> file(text))
                .hasMessageStartingWith("the file has 60 problems:\n  line 1: queue 'q0'")
                .hasMessageEndingWith("\n  and 10 more");
    }
}
