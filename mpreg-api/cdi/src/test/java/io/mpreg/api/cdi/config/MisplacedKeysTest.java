package io.mpreg.api.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.config.Configuration;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;

/** The keys of the node among an application's own properties. */
@SuppressWarnings("UnusedMethod") // called by reflection through Partial
class MisplacedKeysTest {

    private static final Map<String, String> SOURCES =
            Map.of(
                    "mpreg.queue.max-retries",
                            "PropertiesConfigSource[source=shop.war/META-INF/microprofile-config.properties]",
                    "mpreg.client.transactions",
                            "PropertiesConfigSource[source=shop.war/META-INF/microprofile-config.properties]",
                    "mpreg.queue.max-depth", "server.xml variables");

    private record Value(
            String getName,
            String getValue,
            String getRawValue,
            String getSourceName,
            int getSourceOrdinal) {}

    Iterable<String> getPropertyNames() {
        return SOURCES.keySet();
    }

    Iterable<ConfigSource> getConfigSources() {
        return List.of();
    }

    ConfigValue getConfigValue(String name) {
        return Partial.of(ConfigValue.class, new Value(name, "1", "1", SOURCES.get(name), 100));
    }

    @Test
    void onlyAKeyOfTheNodeThatTheApplicationSetsItselfIsNamed() {
        Configuration configuration =
                Configuration.of(Config.class, Partial.of(Config.class, this));

        assertThat(MisplacedKeys.warnings(configuration, getClass().getClassLoader()))
                .singleElement()
                .asString()
                .contains("mpreg.queue.max-retries", "server.xml");
    }
}
