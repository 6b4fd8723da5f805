package io.mpreg.jcache.settings;

import io.mpreg.api.MpregException;
import io.mpreg.api.spi.NodeConventions;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;

/**
 * The settings in a manager's URI: the node, parameters whose names begin with {@code mpreg.}, or a
 * file of properties.
 */
public final class ManagerUri {
    /** The URI of the node in this JVM. */
    public static final URI LOCAL = URI.create("mpreg:local");

    private static final Set<String> NODE_SCHEMES =
            Set.of("ws", "wss", "tcp", "tls", "http", "https");

    /** The URLs that the class loaders of the JDK, of the servers and of Spring Boot make. */
    private static final Set<String> FILE_SCHEMES =
            Set.of("file", "jar", "wsjar", "vfs", "nested", "bundleresource");

    private static final int MAX_FILE_BYTES = 1 << 20;

    private ManagerUri() {}

    /** Returns the URI without a login and without settings, for errors and names of MBeans. */
    public static String shown(URI uri) {
        return uri.toString()
                .replaceFirst("(?s)^(\\w+://).*@", "$1")
                .replaceAll("([?&]mpreg\\.(password|token)=)[^&]*", "$1hidden");
    }

    static Map<String, String> settings(URI uri, ClassLoader loader) {
        String scheme = Objects.requireNonNullElse(uri.getScheme(), "").toLowerCase(Locale.ROOT);
        if (FILE_SCHEMES.contains(scheme) || scheme.equals("classpath")) {
            return ofFile(uri, scheme, loader);
        }
        Map<String, String> settings = new TreeMap<>();
        String[] parts = uri.toString().split("\\?", 2);
        List<String> others = new ArrayList<>();
        for (String parameter : parts.length == 1 ? new String[0] : parts[1].split("&")) {
            String[] pair = parameter.split("=", 2);
            if (ManagerSettings.isOurs(pair[0])) {
                settings.put(decoded(pair[0]), pair.length == 1 ? "" : decoded(pair[1]));
            } else if (!parameter.isEmpty()) {
                others.add(parameter);
            }
        }
        String rest = others.isEmpty() ? parts[0] : parts[0] + "?" + String.join("&", others);
        if (NODE_SCHEMES.contains(scheme)) {
            settings.put(ManagerSettings.URL, rest);
        } else if (!rest.equalsIgnoreCase(LOCAL.toString())) {
            throw ManagerSettings.wrong(
                    "the URI '"
                            + shown(uri)
                            + "' is not "
                            + LOCAL
                            + ", a node's URL such as ws://HOST:9080/mpreg/ws, or a file: or classpath: URL"
                            + " of properties; the names of its settings begin with 'mpreg.'");
        }
        return settings;
    }

    /* A plus sign is itself: only forms use it for a blank. */
    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static Map<String, String> ofFile(URI uri, String scheme, ClassLoader loader) {
        Properties file = new Properties();
        try {
            URL url =
                    scheme.equals("classpath")
                            ? loader.getResource(
                                    uri.getSchemeSpecificPart().replaceFirst("^/+", ""))
                            : uri.toURL();
            if (url == null) {
                throw new IOException("the class loader has no such resource");
            }
            URLConnection connection = url.openConnection();
            // A cached jar would outlive a redeployment.
            connection.setUseCaches(false);
            try (InputStream in = connection.getInputStream()) {
                byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
                if (bytes.length > MAX_FILE_BYTES) {
                    throw new IOException("it is larger than 1 MiB");
                }
                file.load(new StringReader(NodeConventions.savedText(bytes)));
            }
        } catch (IOException | IllegalArgumentException | MpregException e) {
            throw ManagerSettings.wrong(
                    "the settings in " + shown(uri) + " cannot be read: " + e.getMessage());
        }
        Map<String, String> settings = new TreeMap<>();
        for (String name : file.stringPropertyNames()) {
            if (!ManagerSettings.isOurs(name)) {
                throw ManagerSettings.wrong(
                        shown(uri)
                                + " has a line that does not begin with 'mpreg.'; it must be a file of"
                                + " properties such as mpreg.region=max-entries=50000");
            }
            settings.put(name, file.getProperty(name));
        }
        return settings;
    }
}
