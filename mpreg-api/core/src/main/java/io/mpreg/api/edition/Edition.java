package io.mpreg.api.edition;

import io.mpreg.api.codec.Compatibility;
import io.mpreg.wire.name.ArchiveName;
import io.mpreg.wire.text.ProcessKeys;
import io.mpreg.wire.text.SavedText;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of a program: the defaults of the release that it was written for, and those that it
 * sets itself. An application in a server names its edition by {@code mpreg.client.compatibility}.
 *
 * <pre>{@code
 * Edition edition = Edition.of("0.5").with(EditionOption.ONE_EVENT_EACH, "false");
 * RemoteMpregClient mpreg = MpregClients.connect(options, edition);
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * <p><b>Failure.</b> An unknown edition or value fails with {@link
 * io.mpreg.api.ErrorCode#BAD_CONFIGURATION}.
 *
 * @since 0.5
 */
public final class Edition {

    private static final List<Edition> BY_ORDINAL =
            Stream.of(Compatibility.values()).map(Edition::new).toList();

    /** The edition of a program that names none, which is 0.4 in every release. */
    public static final Edition DEFAULT = of(Compatibility.CURRENT);

    private final Compatibility release;
    private final Map<EditionOption, String> values = new EnumMap<>(EditionOption.class);

    private Edition(Compatibility release) {
        this.release = release;
        for (EditionOption option : EditionOption.values()) {
            values.put(option, option.defaultIn(release));
        }
    }

    private Edition(Edition base, EditionOption option, String value) {
        this.release = base.release;
        values.putAll(base.values);
        values.put(option, value);
    }

    /** Returns the defaults of a release. */
    public static Edition of(Compatibility release) {
        return BY_ORDINAL.get(release.ordinal());
    }

    /** Returns the defaults of a release such as {@code 0.5}. */
    public static Edition of(String release) {
        return of(Compatibility.of(release));
    }

    /** Returns the keys that {@link #read} reads. */
    public static List<String> keys() {
        return Stream.concat(
                        Stream.of(Compatibility.KEY),
                        Stream.of(EditionOption.values()).map(EditionOption::key))
                .toList();
    }

    /**
     * Reads the edition and the options that are set beside it.
     *
     * @param configuration returns the value of a key; an empty value counts as not set
     */
    public static Edition read(Function<String, Optional<String>> configuration) {
        Edition edition = of(configuration.apply(Compatibility.KEY).orElse(""));
        for (EditionOption option : EditionOption.values()) {
            String text = SavedText.strip(configuration.apply(option.key()).orElse(""));
            edition = text.isEmpty() ? edition : edition.with(option, text);
        }
        return edition;
    }

    /**
     * Reads the system properties, and else variables such as {@code MPREG_CLIENT_COMPATIBILITY}.
     */
    public static Edition ofProcess() {
        return read(ProcessKeys::value);
    }

    /** Returns a copy in which an option has a value of its own. */
    public Edition with(EditionOption option, String value) {
        return new Edition(this, option, option.parse(value));
    }

    /** Returns the release whose defaults apply. */
    public Compatibility release() {
        return release;
    }

    /** Returns the value of an option. */
    public String value(EditionOption option) {
        return Objects.requireNonNull(values.get(option));
    }

    /** Returns whether an option is {@code true}. */
    public boolean has(EditionOption option) {
        return value(option).equals("true");
    }

    /**
     * Returns the name under which the application of an archive, such as {@code shop-1.1}, owns
     * what it stores.
     */
    public String application(String archive) {
        return has(EditionOption.VERSIONLESS_NAME) ? ArchiveName.withoutVersion(archive) : archive;
    }

    /** Returns the name that a cache region has at the node. */
    public String region(String name) {
        return has(EditionOption.GUARDED_REGIONS) ? name : Compatibility.V0_2.region(name);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Edition that
                && release == that.release
                && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return Objects.hash(release, values);
    }

    /** Returns the release, and the options that differ from its defaults. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(release.number());
        values.forEach(
                (option, value) -> {
                    if (!value.equals(option.defaultIn(release))) {
                        text.append(", ").append(option.key()).append('=').append(value);
                    }
                });
        return text.toString();
    }
}
