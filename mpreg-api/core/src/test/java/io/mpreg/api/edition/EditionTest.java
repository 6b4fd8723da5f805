package io.mpreg.api.edition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.codec.Compatibility;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The reading of an edition and its options. */
class EditionTest {

    private static Edition read(Map<String, String> keys) {
        return Edition.read(key -> Optional.ofNullable(keys.get(key)));
    }

    @Test
    void aProgramWithoutAnEditionHasThatOf04() {
        assertThat(read(Map.of())).isEqualTo(Edition.of("0.4"));
        assertThat(read(Map.of(Compatibility.KEY, " ", "mpreg.client.strict-ids", "")))
                .isEqualTo(Edition.of("0.4"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.3",
                "0.3.0",
                "0.3.2",
                "v0.3",
                "V0.3",
                "\"0.3\"",
                "'0.3'",
                " 0.3\r",
                "\uFEFF0.3\u00A0"
            })
    void usualSpellingsNameTheSameEdition(String text) {
        assertThat(Edition.of(text).release()).isEqualTo(Compatibility.V0_3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.7", "0.50", "1.0.0"})
    void aFutureEditionAsksForAnUpgrade(String text) {
        assertThatThrownBy(() -> Edition.of(text))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContainingAll(Compatibility.KEY + " is '" + text + "'", "upgrade MPREG");
    }

    @ParameterizedTest
    @ValueSource(strings = {"latest", "5", "0,5", "0.5 # newest"})
    void anyOtherTextIsRefusedWithAllEditions(String text) {
        for (Compatibility release : Compatibility.values()) {
            assertThatThrownBy(() -> Edition.of(text))
                    .isInstanceOf(MpregConfigException.class)
                    .hasMessageMatching(
                            ".*'"
                                    + text
                                    + "', which is no edition; write .*"
                                    + release.number()
                                    + ".*");
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachOptionCanBeSetByItself(EditionOption option) {
        for (Compatibility base : Compatibility.values()) {
            for (Compatibility other : Compatibility.values()) {
                Edition mixed =
                        read(
                                Map.of(
                                        Compatibility.KEY,
                                        base.number(),
                                        option.key(),
                                        option.defaultIn(other)));

                assertThat(EditionOption.values())
                        .allMatch(
                                any ->
                                        mixed.value(any)
                                                .equals(
                                                        any.defaultIn(
                                                                any == option ? other : base)));
            }
        }
    }

    @Test
    void aValueMayHaveAnyCaseAndAWrongOneIsNamed() {
        assertThat(read(Map.of("mpreg.client.strict-ids", "False ")))
                .hasToString("0.4, mpreg.client.strict-ids=false");
        assertThatThrownBy(() -> read(Map.of("mpreg.client.strict-ids", "nope")))
                .isInstanceOf(MpregConfigException.class)
                .hasMessage("mpreg.client.strict-ids is 'nope', should be true or false");
    }
}
