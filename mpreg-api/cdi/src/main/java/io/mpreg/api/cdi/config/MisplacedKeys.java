package io.mpreg.api.cdi.config;

import io.mpreg.api.config.Configuration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The keys of the node that an application has among its own properties, where the node never
 * reads.
 */
public final class MisplacedKeys {

    private static final Pattern OF_NODE =
            Pattern.compile(
                    "mpreg\\.(cache|cluster|federation|journal|lock|metrics|monitor|node|pubsub|queue|router|rpc|schedule|security|topic|transport)\\..+");

    /** The names that the servers give the sources of one application. */
    private static final Pattern OF_APPLICATION =
            Pattern.compile("(?i).*(microprofile-config.*\\.properties|app ?properties).*");

    private MisplacedKeys() {}

    /** Returns a warning for each of them. An application that contains the node has none. */
    public static List<String> warnings(Configuration configuration, ClassLoader application) {
        if (application.getResource("io/mpreg/ejb/NodeBean.class") != null) {
            return List.of();
        }
        Set<String> warnings = new TreeSet<>();
        for (String key : configuration.names()) {
            if (OF_NODE.matcher(key).matches() && isOwn(configuration, key)) {
                warnings.add(
                        "configuration key "
                                + key
                                + " has no effect in an application, because only the node reads it; set it as a variable in server.xml, or as a system property of the server");
            }
        }
        return List.copyOf(warnings);
    }

    private static boolean isOwn(Configuration configuration, String key) {
        try {
            return configuration.origin(key).filter(OF_APPLICATION.asMatchPredicate()).isPresent();
        } catch (IllegalArgumentException | NoSuchElementException unreadable) {
            return false;
        }
    }
}
