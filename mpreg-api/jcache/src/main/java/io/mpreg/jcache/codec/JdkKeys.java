package io.mpreg.jcache.codec;

import io.mpreg.api.spi.Advice;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.BitSet;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * The canonical text of JDK values whose fields are closed, and whose serialized form shows more
 * than {@code equals} compares.
 */
final class JdkKeys {
    private static final Pattern ESCAPE = Pattern.compile("%\\p{XDigit}{2}");
    private static final Set<String> WITHOUT_TEXT =
            Set.of("URL", "X500Principal", "LdapName", "XMLGregorianCalendarImpl");

    private JdkKeys() {}

    static Optional<String> text(Object value) {
        return ClassRules.isOfJdk(value.getClass())
                ? Optional.ofNullable(parts(value)).map(Object::toString)
                : Optional.empty();
    }

    private static @Nullable Object parts(Object value) {
        if (value instanceof Calendar given) {
            // Reading a calendar changes its fields.
            Calendar time = (Calendar) given.clone();
            return List.of(
                    time.getTimeInMillis(),
                    time.getTimeZone().getID(),
                    time.getTimeZone().getRawOffset(),
                    time.isLenient(),
                    time.getFirstDayOfWeek(),
                    time.getMinimalDaysInFirstWeek(),
                    time instanceof GregorianCalendar western
                            ? western.getGregorianChange().toInstant()
                            : "");
        } else if (value instanceof URI uri) {
            return ESCAPE.matcher(withLowerCaseHost(uri))
                    .replaceAll(escape -> escape.group().toUpperCase(Locale.ROOT));
        } else if (value instanceof InetAddress address) {
            return HexFormat.of().formatHex(address.getAddress());
        } else if (value instanceof InetSocketAddress socket) {
            return (socket.isUnresolved()
                            ? "name " + socket.getHostString().toLowerCase(Locale.ROOT)
                            : parts(socket.getAddress()))
                    + " "
                    + socket.getPort();
        } else if (value instanceof ObjectName name) {
            return name.getCanonicalName();
        } else if (value instanceof BitSet
                || value.getClass().getName().equals("javax.xml.namespace.QName")) {
            return value;
        }
        if (WITHOUT_TEXT.contains(value.getClass().getSimpleName())) {
            Advice.warn(
                    "a cache key has a "
                            + value.getClass().getName()
                            + ", of which two equal spellings are two entries; use its normalized text");
        }
        return null;
    }

    private static String withLowerCaseHost(URI uri) {
        StringBuilder text = new StringBuilder(uri.toString());
        if (uri.getScheme() != null) {
            text.replace(0, uri.getScheme().length(), uri.getScheme().toLowerCase(Locale.ROOT));
        }
        if (uri.getHost() != null) {
            int start =
                    uri.getRawUserInfo() == null ? text.indexOf("//") + 2 : text.indexOf("@") + 1;
            text.replace(
                    start, start + uri.getHost().length(), uri.getHost().toLowerCase(Locale.ROOT));
        }
        // File.toURI writes one slash, and Path.toUri three.
        return text.toString().replaceFirst("^([^/:?#]+:)///(?!/)", "$1/");
    }
}
