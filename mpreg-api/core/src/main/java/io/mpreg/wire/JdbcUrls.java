package io.mpreg.wire;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The reading of the URL that a JDBC driver reports. */
public final class JdbcUrls {
    private static final Pattern EMBEDDED =
            Pattern.compile(
                    "(?i)jdbc:(h2:(?!tcp:|ssl:)|derby:(?!//)|hsqldb:(?!hsql|http)|sqlite:)");

    private JdbcUrls() {}

    /** Returns whether it names a database of H2, Derby, HSQLDB or SQLite within this JVM. */
    public static boolean isEmbedded(@Nullable String url) {
        return url != null && EMBEDDED.matcher(url).lookingAt();
    }
}
