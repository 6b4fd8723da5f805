package io.mpreg.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.name.SegmentEscape;
import io.mpreg.wire.name.TemplateText;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class TaxonomyTest {

    /** Returns all templates of the node. */
    static List<TopicTemplate> templates() throws IllegalAccessException {
        List<TopicTemplate> all = new ArrayList<>();
        for (Field field : Taxonomy.class.getFields()) {
            if (field.get(null) instanceof TopicTemplate template) {
                all.add(template);
            }
        }
        assertThat(all).isNotEmpty();
        return all;
    }

    private static TemplateText text(TopicTemplate template) {
        return new TemplateText(template.toString(), template instanceof TopicTemplate.Two ? 2 : 1);
    }

    @Test
    void everyTemplateMakesTopicsOfItsPattern() throws Exception {
        for (TopicTemplate template : templates()) {
            TemplateText text = text(template);
            assertThat(text.names()).isNotEmpty();
            if (template instanceof TopicTemplate.Two two) {
                TopicName topic = two.topic("x", "y");
                assertThat(TopicPattern.of(text.fill()).matches(topic)).isTrue();
                assertThat(text.read(topic.value())).contains(List.of("x", "y"));
            } else {
                String filled = TopicPattern.of(template.fill("x")).value();
                assertThat(text.read(TopicName.of(filled.replace("#", "rest")).value()))
                        .contains(List.of("x"));
            }
        }
        assertThat(Taxonomy.QUEUE_DLQ.topic("orders.eu").value())
                .isEqualTo("mpreg.queue.orders%2Eeu.dlq");
        assertThat(Taxonomy.FEDERATION_FORWARD.fill("eu"))
                .isEqualTo("mpreg.federation.forward.eu.#");
    }

    @Test
    void namesTheParameterThatDoesNotFit() {
        assertThatThrownBy(() -> Taxonomy.GOSSIP_MEMBERSHIP.topic("joined", "a.b"))
                .isInstanceOf(MpregRequestException.class)
                .hasMessageContaining("node");
        assertThatThrownBy(() -> Taxonomy.GOSSIP_MEMBERSHIP.topic("*", "a"))
                .isInstanceOf(MpregRequestException.class)
                .hasMessageContaining("change");
    }

    @Test
    void escapingIsReversible() {
        long seed = 7;
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder();
            int length = random.nextInt(12);
            for (int c = 0; c < length; c++) {
                text.appendCodePoint(
                        random.nextBoolean() ? random.nextInt(128) : random.nextInt(0xD000));
            }
            String segment = SegmentEscape.segment(text.toString());
            assertThat(SegmentEscape.text(segment))
                    .as("seed %d, case %d", seed, i)
                    .isEqualTo(text.toString());
            assertThat(TopicName.of(segment).value()).doesNotContain(".");
        }
    }

    @Test
    void marksAreEscapedAsReleasedClientsExpect() {
        assertThat(SegmentEscape.segment("Bu\u0308cher")).isEqualTo("Bu%CC%88cher");
    }
}
