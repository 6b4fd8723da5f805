package io.mpreg.wire.name;

import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import java.util.Comparator;
import java.util.regex.Pattern;

/** The name that a server gives an application after its archive, such as {@code shop-1.1}. */
public final class ArchiveName {

    /** A version has a dot or is a snapshot, so the numbers of app2 and shop-2 are none. */
    private static final Pattern VERSION = Pattern.compile("(?<=.)[-_]v?\\d+(-SNAPSHOT|\\.\\d.*)$");

    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final int DIGITS = 20;

    /** Puts the versions of one application in their order, with 1.9 before 1.10. */
    public static final Comparator<String> BY_VERSION = Comparator.comparing(ArchiveName::padded);

    private ArchiveName() {}

    /** Returns the name under which an application of an edition owns what it stores. */
    public static String identity(String name, Edition edition) {
        return edition.has(EditionOption.VERSIONLESS_NAME) ? withoutVersion(name) : name;
    }

    private static String padded(String name) {
        return NUMBER.matcher(name)
                .replaceAll(
                        number ->
                                "0".repeat(Math.max(0, DIGITS - number.group().length()))
                                        + number.group());
    }

    /** Returns the part that all versions of the application have in common. */
    public static String withoutVersion(String name) {
        return VERSION.matcher(name).replaceFirst("");
    }
}
