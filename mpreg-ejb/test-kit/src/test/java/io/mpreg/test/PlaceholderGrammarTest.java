package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cdi.config.Placeholders;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Placeholders in annotations, beside the MicroProfile Config of both servers. */
class PlaceholderGrammarTest {

    private static final Map<String, String> KEYS =
            Map.of("stage", "test", "queue.test", "orders-1", "site", "eu");

    private final Placeholders placeholders =
            new Placeholders(key -> Optional.ofNullable(KEYS.get(key)));

    private static Optional<String> byMicroProfile(String text) {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withDefaultValues(KEYS)
                .withDefaultValue("text", text)
                .build()
                .getOptionalValue("text", String.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${stage}-${site}",
                "${billing.queue:${stage}-orders}",
                "${a:${b:${site}}}",
                "${stage:${unset}}",
                "${queue.${stage}}",
                "${queue.${zone:test}:none}",
                "a${unset:}b",
                "${url:http://host:80/}",
                "orders.{region}.${stage}",
                "\\${stage} is ${stage}",
                "a $ and a }"
            })
    void aTextMeansWhatItMeansInAKey(String text) {
        assertThat(placeholders.expand("queue", text))
                .isEqualTo(byMicroProfile(text).orElseThrow());
    }

    @Test
    void aDefaultMayNameAPropertyOfTheValue() {
        assertThat(placeholders.expand("value", "${topic:orders.{region}.placed}"))
                .isEqualTo("orders.{region}.placed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${unset}", "${a:${unset}}", "${queue.${unset}}", "${queue.${site}}"})
    void aMissingKeyIsNamed(String text) {
        assertThat(byMicroProfile(text)).isEmpty();
        assertThatThrownBy(() -> placeholders.expand("queue", text))
                .hasMessageMatching(".*(unset|queue.eu) is not set.*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${stage", "${}", "${:a}", "${a:${site}"})
    void anIncompletePlaceholderIsRefused(String text) {
        assertThatThrownBy(() -> placeholders.expand("queue", text))
                .isInstanceOf(MpregRequestException.class)
                .hasMessageContaining("write a placeholder as");
    }
}
