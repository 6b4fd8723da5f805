package io.mpreg.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.topic.ControlTopic;
import io.mpreg.api.topic.ControlTopics;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The templates that clients have. */
class ControlTopicsTest {

    @Test
    void bothClientsHaveEveryTemplateOfTheNode() throws Exception {
        String script = Files.readString(Path.of("../../mpreg-web/src/main/webapp/mpreg.js"));
        List<String> known = new ArrayList<>();
        for (Field field : ControlTopics.class.getFields()) {
            ControlTopic template = (ControlTopic) field.get(null);
            known.add(template.toString());
            assertThat(ControlTopics.Patterns.class.getField(field.getName()).get(null))
                    .isEqualTo(template.pattern());
        }
        assertThat(known)
                .containsAll(
                        TaxonomyTest.templates().stream()
                                .map(Object::toString)
                                .filter(text -> text.startsWith("mpreg."))
                                .toList())
                .allMatch(script::contains);
    }

    @Test
    void valuesAreEscapedAndReadBack() {
        assertThat(ControlTopics.QUEUE_DLQ.topic("orders.eu"))
                .isEqualTo("mpreg.queue.orders%2Eeu.dlq");
        assertThat(ControlTopics.QUEUE_DLQ.read("mpreg.queue.orders%2Eeu.dlq"))
                .contains(List.of("orders.eu"));
        assertThat(ControlTopics.RPC_FUNCTION_FAILED.read("mpreg.rpc.function.a.b.failed"))
                .contains(List.of("a.b"));
        assertThat(ControlTopics.CACHE_EVENTS.withFirst("r")).isEqualTo("mpreg.cache.events.r.*");
        assertThat(
                        ControlTopics.CACHE_INVALIDATION
                                .read(ControlTopics.CACHE_INVALIDATION.topic("r", "k".repeat(700)))
                                .orElseThrow()
                                .get(1))
                .startsWith("%sha256=");
        assertThatThrownBy(() -> ControlTopics.CACHE_EVENTS.topic("r", "a.b"))
                .hasMessageContaining("event");
    }
}
