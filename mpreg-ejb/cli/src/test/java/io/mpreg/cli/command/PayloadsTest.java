package io.mpreg.cli.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Payload;
import io.mpreg.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class PayloadsTest {
    @TempDir Path folder;

    private final List<Content> sent = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileWithAByteOrderMarkGivesTheSamePayload(String encoding) throws IOException {
        assertThat(send("f", "\uFEFF{\"a\":\"ü\"}\r\n".getBytes(Charset.forName(encoding))))
                .containsExactly("{\"a\":\"ü\"}");
    }

    @Test
    void utf16NeedsNoMark() throws IOException {
        assertThat(send("f", "{\"a\":1}".getBytes(UTF_16BE))).containsExactly("{\"a\":1}");
    }

    @Test
    void anotherEncodingIsRefused() {
        assertThatThrownBy(() -> send("f", "Müller".getBytes(ISO_8859_1)))
                .hasMessageContaining("not UTF-8");
    }

    @Test
    void numbersKeepTheirDigitsAndOtherTextIsAString() {
        assertThat(
                        Stream.of("119.00", "007", "two words", "", "//host/path")
                                .map(text -> Payloads.parse(text).text()))
                .containsExactly("119.00", "\"007\"", "\"two words\"", "\"\"", "\"//host/path\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "// exported\n{}",
                "/* a\nb */ []",
                "```json\n{}\n```",
                "\u00a0{}",
                "\u200b{}"
            })
    void jsonBehindOtherTextDoesNotBecomeAString(String text) {
        assertThatThrownBy(() -> send("f", text))
                .hasMessageContaining("before the JSON")
                .message()
                .containsOnlyOnce("not JSON");
    }

    @Test
    void whatIsSaidToBeJsonMustBeJson() throws IOException {
        assertThatThrownBy(() -> send("f", "yes", "--content-type", Payload.JSON))
                .hasMessageContaining("not JSON");
        assertThatThrownBy(() -> send("f.json", "yes")).hasMessageContaining("not JSON");
        assertThatThrownBy(() -> send("f", "\n")).hasMessageContaining("is empty");
        assertThat(send("f", "yes\n")).containsExactly("\"yes\"");
    }

    @Test
    void jsonLinesAreSentOnRequestAndOnlyIfAllAreValid() throws IOException {
        String lines = "{\"id\":1}\r\n\r\n{\"id\": 2}\r\n";
        assertThatThrownBy(() -> send("f", lines)).hasMessageContaining("--lines");
        assertThatThrownBy(() -> send("f", lines + "{", "--lines")).hasMessageContaining("line 4");
        assertThat(send("f", lines, "--lines")).containsExactly("{\"id\":1}", "{\"id\": 2}");
    }

    @Test
    void whatJsonPrintedIsSentBack() throws IOException {
        String printed =
                """
                {"headers":{"a":"1","b":"1","principal":"ann","mpreg.roles":"x","mpreg.types":"a=int"},"payload":[ 1e2 ]}
                {"items":[{"headers":{"mpreg.jms.body":"bytes"},"payload":{"contentType":"image/png","base64":"/w=="}}]}
                """;
        send("f", printed, "--from-json", "-H", "b=2");
        assertThat(sent)
                .containsExactly(
                        new Content(
                                Payload.json("[ 1e2 ]"),
                                Map.of("a", "1", "b", "2", "mpreg.types", "a=int")),
                        new Content(
                                new Payload("image/png", new byte[] {-1}),
                                Map.of("b", "2", "mpreg.jms.body", "bytes")));
        String cut = "{\"items\":[{\"messageId\":\"m\",\"payload\":{\"truncated\":true}}]}";
        assertThatThrownBy(() -> send("f", cut, "--from-json"))
                .hasMessageContaining("cut message m");
        assertThatThrownBy(() -> send("f", "{\"id\":1}", "--from-json"))
                .hasMessageContaining("no message");
    }

    @Test
    void aPrintedLineLosesNothing() {
        assertThat(Payloads.text(new Payload("image/png", new byte[] {-1})))
                .isEqualTo("{\"$bytes\":\"/w==\",\"contentType\":\"image/png\"}");
        assertThat(Payloads.text(new Payload("text/csv", "a\tb\n".getBytes(UTF_8))))
                .isEqualTo("\"a\\tb\\n\"");
        assertThat(Payloads.text(new Payload("text/csv", "a b".getBytes(UTF_8)))).isEqualTo("a b");
    }

    private List<String> send(String name, String text, String... more) throws IOException {
        return send(name, text.getBytes(UTF_8), more);
    }

    /** Returns the payloads of all messages that were sent so far. */
    private List<String> send(String name, byte[] bytes, String... more) throws IOException {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "q",
                                "--file",
                                Files.write(folder.resolve(name), bytes).toString()));
        arguments.addAll(List.of(more));
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        CommandLine.populateCommand(new MessageOptions(), arguments.toArray(String[]::new))
                .forEach(
                        new Terminal(
                                InputStream.nullInputStream(), nowhere, nowhere, Map.of(), false),
                        (payload, headers) -> sent.add(new Content(payload, headers.values())));
        return sent.stream().map(content -> content.payload().text()).toList();
    }

    @Test
    void aWindowBoundsTheSendsBehindARefusedOneAndTheyAreReported() {
        ByteArrayOutputStream notes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(notes, true, UTF_8);
        Terminal terminal = new Terminal(InputStream.nullInputStream(), out, out, Map.of(), false);
        MessageOptions options =
                CommandLine.populateCommand(new MessageOptions(), "q", "1\n2\n3\n4\n5", "--lines");
        List<String> begun = new ArrayList<>();
        Runnable refusal =
                () -> {
                    throw new IllegalStateException("full");
                };
        assertThatThrownBy(
                        () ->
                                options.forEach(
                                        terminal,
                                        3,
                                        (payload, headers) -> {
                                            begun.add(payload.text());
                                            return begun.size() == 2 ? refusal : () -> {};
                                        }))
                .hasMessage("full");
        assertThat(begun).containsExactly("1", "2", "3", "4");
        assertThat(notes.toString(UTF_8)).contains("the first 1 of 5", "2 later ones");
    }
}
