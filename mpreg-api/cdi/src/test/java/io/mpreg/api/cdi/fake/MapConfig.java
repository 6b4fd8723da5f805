package io.mpreg.api.cdi.fake;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eclipse.microprofile.config.spi.Converter;

/**
 * A configuration that behaves like SmallRye Config 3.3 (Open Liberty) and 3.13 (WildFly): a value
 * with a variable that is not set is null, and empty as an optional.
 */
public record MapConfig(Map<String, String> written) implements Config {

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^${}:]+)(?::([^{}]*))?}");

    private Optional<String> expanded(String key) {
        String value = written.get(key);
        Matcher variable = VARIABLE.matcher(value == null ? "" : value);
        while (value != null && variable.find()) {
            String meant =
                    expanded(variable.group(1))
                            .or(() -> Optional.ofNullable(variable.group(2)))
                            .orElse(null);
            value = meant == null ? null : variable.replaceFirst(Matcher.quoteReplacement(meant));
            variable.reset(value == null ? "" : value);
        }
        return Optional.ofNullable(value);
    }

    @Override
    public <T> T getValue(String name, Class<T> type) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ConfigValue getConfigValue(String name) {
        return new Value(name, expanded(name).orElse(null), written.get(name));
    }

    @Override
    public <T> Optional<T> getOptionalValue(String name, Class<T> type) {
        return expanded(name).filter(value -> !value.isEmpty()).map(type::cast);
    }

    @Override
    public Iterable<String> getPropertyNames() {
        return written.keySet();
    }

    @Override
    public Iterable<ConfigSource> getConfigSources() {
        return List.of();
    }

    @Override
    public <T> Optional<Converter<T>> getConverter(Class<T> type) {
        return Optional.empty();
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        throw new IllegalArgumentException();
    }

    private record Value(String name, String value, String raw) implements ConfigValue {

        @Override
        public String getName() {
            return name;
        }

        @Override
        public String getValue() {
            return value;
        }

        @Override
        public String getRawValue() {
            return raw;
        }

        @Override
        public String getSourceName() {
            return "test";
        }

        @Override
        public int getSourceOrdinal() {
            return 100;
        }
    }
}
