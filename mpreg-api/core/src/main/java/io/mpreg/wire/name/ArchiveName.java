package io.mpreg.wire.name;

import java.util.regex.Pattern;

/** The name that a server gives an application after its archive, such as {@code shop-1.1}. */
public final class ArchiveName {

    /** A version has a dot or is a snapshot, so the numbers of app2 and shop-2 are none. */
    private static final Pattern VERSION = Pattern.compile("(?<=.)[-_]v?\\d+(-SNAPSHOT|\\.\\d.*)$");

    private ArchiveName() {}

    /** Returns the part that all versions of the application have in common. */
    public static String withoutVersion(String name) {
        return VERSION.matcher(name).replaceFirst("");
    }
}
