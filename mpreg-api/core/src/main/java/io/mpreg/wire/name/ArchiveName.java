package io.mpreg.wire.name;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name that a server gives an application after its archive, such as {@code shop-1.1}. */
public final class ArchiveName {

    /** A version has a dot or is a snapshot, so the numbers of app2 and shop-2 are none. */
    private static final Pattern VERSION = Pattern.compile("(?<=.)[-_]v?\\d+(-SNAPSHOT|\\.\\d.*)$");

    /** A word that belongs to a version: a qualifier, or the id of a commit. */
    private static final String QUALIFIER =
            "(snapshot|alpha|beta|milestone|rc|cr|ga|sp|final|release|build|dev|dirty|hotfix|patch)\\d*|g?\\p{XDigit}{7,}";

    /** The other words at the end tell archives of one version apart, as in shop-1.0-admin. */
    private static final Pattern CLASSIFIER =
            Pattern.compile("(?i)(-(?!(" + QUALIFIER + ")\\b)[a-z]{2,}\\d*)+$");

    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final int DIGITS = 20;

    /** Puts the versions of one application in their order, with 1.9 before 1.10. */
    public static final Comparator<String> BY_VERSION = Comparator.comparing(ArchiveName::padded);

    private ArchiveName() {}

    private static String padded(String name) {
        return NUMBER.matcher(name)
                .replaceAll(
                        number ->
                                "0".repeat(Math.max(0, DIGITS - number.group().length()))
                                        + number.group());
    }

    /** Returns the part that all versions of the application have in common. */
    public static String withoutVersion(String name) {
        Matcher version = VERSION.matcher(name);
        if (!version.find()) {
            return name;
        }
        Matcher classifier = CLASSIFIER.matcher(version.group(1));
        return name.substring(0, version.start()) + (classifier.find() ? classifier.group() : "");
    }
}
