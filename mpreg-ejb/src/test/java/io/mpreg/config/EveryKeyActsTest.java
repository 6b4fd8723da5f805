package io.mpreg.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.mpreg.ReleasedClasses;
import io.mpreg.api.MpregConfigException;
import io.mpreg.network.SocketSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every configuration key changes a setting, and something outside the configuration reads that
 * setting. Nothing is listed here: a new key without an effect fails.
 */
@Tag("slow")
class EveryKeyActsTest {

    /** Values of all kinds, of which one is valid for any key and is not its default. */
    private static final List<String> VALUES =
            List.of(
                    "true",
                    "false",
                    "0.25",
                    "3",
                    "77",
                    "7s",
                    "77KiB",
                    "33MiB",
                    "1GiB",
                    "OFF",
                    "ID",
                    "OS",
                    "DISK",
                    "DROP",
                    "EXACTLY_ONCE",
                    "ROUND_ROBIN",
                    "DROP_NEWEST",
                    "HIGHEST_QUALITY",
                    "REPLICATED",
                    "LRU",
                    "PUT",
                    "DENY",
                    "PERMISSIVE",
                    "REFUSE",
                    "STRICT",
                    "anonymous",
                    "https://shop.example",
                    "prices PUT",
                    "a.b prices tag t",
                    "src/test/resources/definitions/one-queue.json");

    private record Setting(Class<?> of, String name) {

        @Override
        public String toString() {
            return of.getSimpleName() + "." + name;
        }
    }

    private static NodeConfiguration read(Map<String, String> values) {
        return NodeConfiguration.read(key -> Optional.ofNullable(values.get(key)));
    }

    /**
     * The effect of a key.
     *
     * @param settings the settings that differ when it is set
     * @param isNamed whether the node warns that it has no effect
     */
    private record Effect(Set<Setting> settings, boolean isNamed) {}

    private static Effect effect(NodeConfiguration usual, String key) {
        for (String value : VALUES) {
            try {
                Set<Setting> changed = new LinkedHashSet<>();
                NodeConfiguration other = read(Map.of(key, value));
                compare(usual, other, changed);
                if (!changed.isEmpty()) {
                    return new Effect(
                            changed, other.notices().toString().contains("has no effect"));
                }
            } catch (MpregConfigException notOfThisKind) {
                // Try the next value.
            }
        }
        return new Effect(Set.of(), false);
    }

    private static void compare(Record one, Record other, Set<Setting> changed) {
        for (RecordComponent component : one.getClass().getRecordComponents()) {
            Object left = value(component, one);
            Object right = value(component, other);
            if (left instanceof Record record && record.getClass().getName().contains("Settings")) {
                compare(record, (Record) right, changed);
            } else if (!component.getName().equals("notices") && !Objects.equals(left, right)) {
                changed.add(new Setting(one.getClass(), component.getName()));
            }
        }
    }

    private static Object value(RecordComponent component, Record of) {
        try {
            return component.getAccessor().invoke(of);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void everyKeyChangesASettingThatSomethingReads() {
        NodeConfiguration usual = read(Map.of());
        Readers readers = new Readers();
        Set<String> changeNothing = new TreeSet<>();
        Set<String> changeWhatNobodyReads = new TreeSet<>();
        for (String key : usual.keys()) {
            Effect effect = effect(usual, key);
            if (effect.settings().isEmpty()) {
                changeNothing.add(key);
            } else if (effect.settings().stream().noneMatch(readers::has) && !effect.isNamed()) {
                changeWhatNobodyReads.add(key + " sets " + effect.settings());
            }
        }
        assertThat(changeNothing).isEmpty();
        assertThat(changeWhatNobodyReads).isEmpty();
    }

    @Test
    void exactlyTheKeysDocumentedAsWithoutEffectGetANotice() throws IOException {
        String section =
                Files.readString(Path.of("../docs/reference/configuration.md"))
                        .split("## Keys that need federation")[1]
                        .split("## ")[0];
        NodeConfiguration usual = read(Map.of());
        for (String key : usual.keys()) {
            assertThat(effect(usual, key).isNamed())
                    .as(key)
                    .isEqualTo(section.contains("`" + key + "`"));
        }
    }

    @Test
    void aKeyWithoutUseIsNamedWhenItIsSet() {
        assertThat(read(Map.of()).notices()).isEmpty();
        assertThat(read(Map.of("mpreg.router.federation-timeout", "7s")).notices())
                .singleElement()
                .asString()
                .startsWith("mpreg.router.federation-timeout = '7s' has no effect");
    }

    /** The code that reads settings. */
    private static final class Readers {

        private final JavaClasses classes =
                new ClassFileImporter()
                        .withImportOption(new ReleasedClasses())
                        .importPackages(
                                "io.mpreg.engine",
                                "io.mpreg.ejb",
                                "io.mpreg.config",
                                "io.mpreg.executor",
                                "io.mpreg.jmx",
                                "io.mpreg.network",
                                "io.mpreg.api.queue");
        private final String web = sources(Path.of("../mpreg-web/src/main/java"));

        boolean has(Setting setting) {
            if (setting.of() == SocketSettings.class) {
                // Read by the endpoints, which are compiled after this module.
                return web.contains("." + setting.name() + "()");
            }
            JavaClass owner = classes.get(setting.of());
            Set<JavaCodeUnit> seen = new HashSet<>();
            return isRead(owner, owner.getField(setting.name()).getAccessesToSelf(), seen)
                    || isRead(owner, owner.getMethod(setting.name()).getAccessesToSelf(), seen);
        }

        /** Whether one of the accesses is for somebody outside the record and its configuration. */
        private static boolean isRead(
                JavaClass owner, Set<? extends JavaAccess<?>> accesses, Set<JavaCodeUnit> seen) {
            for (JavaAccess<?> access : accesses) {
                JavaCodeUnit reader = access.getOrigin();
                if (!reader.getOwner().equals(owner)) {
                    if (!reader.getOwner().getPackageName().equals("io.mpreg.config")) {
                        return true;
                    }
                } else if (!reader.isConstructor()
                        && !reader.getRawReturnType().equals(owner)
                        && seen.add(reader)
                        && isRead(owner, reader.getAccessesToSelf(), seen)) {
                    return true;
                }
            }
            return false;
        }

        private static String sources(Path folder) {
            try (Stream<Path> files = Files.walk(folder)) {
                return files.filter(Files::isRegularFile)
                        .map(Readers::text)
                        .collect(Collectors.joining());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static String text(Path file) {
            try {
                return Files.readString(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
