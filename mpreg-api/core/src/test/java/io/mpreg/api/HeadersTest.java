package io.mpreg.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HeadersTest {

    @Test
    void aValueComesBackWithItsType() {
        for (Object value :
                List.of(
                        true,
                        (byte) -1,
                        (short) 2,
                        3,
                        Long.MIN_VALUE,
                        1.1f,
                        -0.0f,
                        Float.NaN,
                        Double.NEGATIVE_INFINITY,
                        Double.MIN_VALUE,
                        "7")) {
            Headers headers = Headers.NONE.withTyped("v", value);

            assertThat(new Headers(headers.values()).typed("v")).contains(value);
            assertThat(headers.get("v")).contains(value.toString());
        }
        assertThat(Headers.NONE.typed("v")).isEmpty();
    }

    @Test
    void theTypesAreOneSortedHeaderThatStringsDoNotNeed() {
        Headers headers = Headers.ofTyped(Map.of("urgent", true, "amount", 5, "region", "eu"));

        assertThat(headers.get(Headers.TYPES)).contains("amount=int,urgent=boolean");
        assertThat(headers)
                .isEqualTo(
                        Headers.of("region", "eu")
                                .withTyped("urgent", true)
                                .withTyped("amount", 5));
        assertThat(Headers.ofTyped(Map.of("a", "b"))).isEqualTo(Headers.of("a", "b"));
    }

    @Test
    void anyNameKeepsItsOwnType() {
        Map<String, Object> values =
                Map.of("a", "1", "a=int", 2L, "b,a", 3, " a", 4.0, "%20a", true, "", 6f, "ba", 7);

        assertThat(Headers.ofTyped(values).typedValues()).isEqualTo(values);
    }

    @Test
    void replacingOrRemovingAHeaderDropsItsType() {
        Headers both = Headers.ofTyped(Map.of("a", 1, "ab", 2));

        assertThat(both.with("a", "1").typedValues()).isEqualTo(Map.of("a", "1", "ab", 2));
        assertThat(both.withTyped("a", 1L).get(Headers.TYPES)).contains("a=long,ab=int");
        assertThat(both.without("a").without("ab")).isEqualTo(Headers.NONE);
        assertThat(both.without(Headers.TYPES).typed("a")).contains("1");
        assertThat(both.with(Headers.TYPES, "a=long").typed("a")).contains(1L);
    }

    @Test
    void aHeaderThatDoesNotFitItsDeclaredTypeIsAString() {
        Map<String, String> texts =
                Map.of("a", "300", "b", "yes", "c", "1", "d", "1.5", "e", "1".repeat(65));
        Headers headers =
                new Headers(texts)
                        .with(Headers.TYPES, "a=byte,b=boolean,,c=date,d=int,e=double,x=int,c");

        assertThat(headers.typedValues()).isEqualTo(texts);
    }

    @Test
    void blanksAroundADeclarationAreIgnored() {
        Headers headers = new Headers(Map.of("a", "1", "b", "2", Headers.TYPES, "a=int , b=long"));

        assertThat(headers.typedValues()).isEqualTo(Map.of("a", 1, "b", 2L));
        assertThat(headers.with("b", "2").typed("b")).contains("2");
    }

    @Test
    void otherValuesAreRefusedByName() {
        assertThatThrownBy(() -> Headers.NONE.withTyped("price", BigDecimal.ONE))
                .isInstanceOf(MpregRequestException.class)
                .hasMessageStartingWith("headers: 'price' is a java.math.BigDecimal; use a");
        assertThatThrownBy(() -> Headers.ofTyped(Collections.singletonMap("price", null)))
                .hasMessageStartingWith("headers: 'price' is null");
        assertThatThrownBy(() -> Headers.ofTyped(Map.of(Headers.TYPES, "a=int")))
                .hasMessageContaining("leave it out");
    }

    @Test
    void theSearchForATypeIsBounded() {
        Headers one = Headers.of("a", "1");

        assertThat(one.with(Headers.TYPES, ", ".repeat(1000) + "a=int").typed("a")).contains(1);
        assertThat(one.with(Headers.TYPES, ",".repeat(5000) + "a=int").typed("a")).contains("1");
        assertThat(one.with(Headers.TYPES, " ".repeat(5000) + "a=int").typed("a")).contains("1");
    }
}
