package io.mpreg.api.cdi;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregConfigException;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.fake.MapConfig;
import io.mpreg.api.config.Configuration;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.assertj.core.api.AbstractThrowableAssert;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;

/** A key that is set is never treated as missing. */
class ConfigurationTest {

    private static Configuration of(Map<String, String> written) {
        return Configuration.of(Config.class, new MapConfig(written));
    }

    private static AbstractThrowableAssert<?, ?> assertRefused(Map<String, String> written) {
        return assertThatThrownBy(() -> of(written).apply("key"))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageStartingWith("key = '" + written.get("key") + "' cannot be expanded: ");
    }

    @Test
    void aValueIsExpanded() {
        assertThat(of(Map.of("key", "true")).apply("key")).contains("true");
        assertThat(of(Map.of("key", "${OTHER}", "OTHER", "7")).apply("key")).contains("7");
        assertThat(of(Map.of("key", "${OTHER:8}")).apply("key")).contains("8");
        assertThat(of(Map.of()).apply("key")).isEmpty();
        assertThat(of(Map.of("key", "")).apply("key")).contains("");
    }

    @Test
    void aVariableThatIsNotSetIsRefusedByName() {
        assertRefused(Map.of("key", "${IS_SECURED}"))
                .hasMessageContaining("IS_SECURED is not set")
                .hasMessageContaining("${IS_SECURED:...}");
        assertRefused(Map.of("key", "${A}/${B:x}/${C}")).hasMessageContaining("A, C are not set");
        assertRefused(Map.of("key", "${A}", "A", "${B}")).hasMessageContaining(": B is not set");
        assertRefused(Map.of("key", "${env.X}"))
                .hasMessageContaining("environment variables are named without 'env.'");
        assertRefused(Map.of("key", "${A")).hasMessageContaining("A is not set");
    }

    /** A bean that uses the client. */
    @ApplicationScoped
    public static class Using {
        @Inject MpregClient mpreg;
    }

    @Test
    void anApplicationWithSuchAKeyDoesNotStart() {
        System.setProperty("mpreg.client.patience", "${PATIENCE}");
        try {
            assertThatThrownBy(() -> Container.of(Using.class).close())
                    .hasStackTraceContaining(
                            "mpreg.client.patience = '${PATIENCE}' cannot be expanded: PATIENCE is"
                                    + " not set");
            try (SeContainer other = Container.of(String.class)) {
                assertThat(other.isRunning()).as("one that does not use MPREG").isTrue();
            }
        } finally {
            System.clearProperty("mpreg.client.patience");
        }
    }

    @Test
    void theSettingsOfAClientNameIt() {
        assertThatThrownBy(
                        () -> ApplicationSettings.read(of(Map.of("mpreg.client.url", "${NODE}"))))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContaining("mpreg.client.url = '${NODE}'");
    }

    @Test
    void aKeyBehindAByteOrderMarkActs() {
        for (String mark : List.of("\uFEFF", "ï»¿", "\u00a0")) {
            Configuration marked = of(Map.of(mark + "mpreg.a", "${B}", "B", "true"));
            assertThat(marked.apply("mpreg.a")).contains("true");
            assertThat(marked.names()).containsExactlyInAnyOrder("mpreg.a", "B");
        }
        assertThat(of(Map.of("\uFEFFmpreg.a", "first", "mpreg.a", "later")).apply("mpreg.a"))
                .contains("later");
    }

    @Test
    void aMarkedKeyOfAProfileActsInThatProfileOnly() {
        for (String profile : List.of("prod", "dev")) {
            assertThat(
                            of(Map.of(
                                            "\uFEFF%prod.mpreg.a",
                                            "prod", "mpreg.a", "dev", "mp.config.profile", profile))
                                    .apply("mpreg.a"))
                    .contains(profile);
        }
    }

    @Test
    void aKeyThatAMarkOrUtf16MakesUnreadableIsRefused() throws IOException {
        for (byte[] file :
                List.of(
                        "\uFEFFmpreg.a=true\r\n".getBytes(UTF_16LE),
                        "\uFEFF# remark\r\nmpreg.a = true\r\n".getBytes(UTF_16BE),
                        "\uFEFF  mpreg.a=true".getBytes(UTF_8),
                        "\uFEFFB=true\nmpreg.a=${B:false}".getBytes(UTF_8))) {
            Properties loaded = new Properties();
            loaded.load(new StringReader(new String(file, UTF_8)));
            Map<String, String> written = new HashMap<>();
            loaded.stringPropertyNames()
                    .forEach(name -> written.put(name, loaded.getProperty(name)));
            assertThatThrownBy(() -> of(written).apply("mpreg.a"))
                    .isInstanceOf(MpregConfigException.class)
                    .hasMessageContainingAll("mpreg.a", "UTF-8 without a byte order mark");
        }
    }
}
