package io.mpreg.engine.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.monitor.TimelineKey;
import io.mpreg.engine.query.Timelines.Question;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clusters of different releases exchange this question, so its fields never change. */
class TimelineQuestionTest {
    private static Question read(String json) {
        return Question.CODEC.read(BinaryWriter.record(out -> out.text(json.replace('\'', '"'))));
    }

    @Test
    void aQuestionKeepsItsFields() {
        String json = "{'key':'CORRELATION','id':'i','passed':['b','a'],'timeoutMs':250}";
        Question question =
                new Question(
                        TimelineKey.CORRELATION, "i", List.of("b", "a"), Duration.ofMillis(250));
        assertThat(read(json)).isEqualTo(question);
        assertThat(Json.parse(BinaryReader.record(Question.CODEC.write(question)).sized()))
                .isEqualTo(Json.parse(json.replace('\'', '"').getBytes(UTF_8)));
    }

    @Test
    void theAskerCannotChooseATimeoutBeyondTheBounds() {
        assertThat(read("{'id':'i','timeoutMs':-5}"))
                .isEqualTo(new Question(TimelineKey.MESSAGE, "i", List.of(), Duration.ofMillis(1)));
        assertThat(read("{'id':'i','timeoutMs':1e30}").timeout()).isEqualTo(Duration.ofSeconds(4));
    }
}
