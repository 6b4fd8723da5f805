package io.mpreg.it.compatibility;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** A jar of the release, with the types in it that programs and server configurations may name. */
enum PublishedJar {
    API("api.MpregClient", "(api\\.(?!cdi\\.[a-z])([a-z]+\\.)*|client\\.)[A-Z].*"),
    JMS(
            "jms.MpregConnectionFactory",
            "jms\\.([A-Z].*|adapter\\.(AdapterProperties|Mpreg.*)|destination\\."
                    + "(AdministeredDestination|DestinationFactory|MpregQueue|MpregTopic))"),
    JCACHE("jcache.MpregCachingProvider", "jcache\\.([A-Z].*|management\\.\\w+MXBean)"),
    SESSIONS("sessions.SessionsInitializer", "sessions\\.[A-Z].*"),
    REACTIVE("reactive.MpregMetadata", "reactive\\.Mpreg.*"),
    TEST("test.TestNode", "test\\.[A-Z].*"),
    // The manual calls the classes that an own EAR can inject internal.
    EJB("engine.journal.JournalCommand", "engine\\.journal\\.JournalCommand"),
    CLI("cli.Main", "cli\\.Main");

    private static final List<String> RELEASES =
            List.of("0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0");

    private final String anyClass;
    private final String types;

    PublishedJar(String anyClass, String types) {
        this.anyClass = "io.mpreg." + anyClass;
        this.types = "io\\.mpreg\\." + types;
    }

    /** Returns the jar on the class path, or the folder of its classes. */
    Path location() throws ClassNotFoundException, URISyntaxException {
        return Path.of(
                Class.forName(anyClass)
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI());
    }

    boolean exports(String type) {
        return type.matches(types);
    }

    /** Returns whether only the method {@code main} of its types is meant for users. */
    boolean isProgram() {
        return this == EJB || this == CLI;
    }

    /** Returns the signatures of the jar's first release, and those that later releases added. */
    Set<String> released() throws IOException {
        Set<String> lines = new TreeSet<>();
        for (String release : RELEASES) {
            for (String ending : List.of(".sig", "-added.sig")) {
                String name = "/mpreg-" + name().toLowerCase(Locale.ROOT) + "-" + release + ending;
                try (InputStream file = PublishedJar.class.getResourceAsStream(name)) {
                    if (file != null) {
                        new String(file.readAllBytes(), StandardCharsets.UTF_8)
                                .lines()
                                .forEach(lines::add);
                    }
                }
            }
        }
        return lines;
    }
}
