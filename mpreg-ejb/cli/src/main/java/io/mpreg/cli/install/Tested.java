package io.mpreg.cli.install;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Comparator;
import java.util.regex.Pattern;

/**
 * The newest versions on which MPREG is tested, as in {@code docs/reference/platforms.md}. They are
 * no limit: a newer one gets a note.
 */
enum Tested {
    LIBERTY("Open Liberty", "26.0.0.3"),
    JAKARTA_EE("Jakarta EE", "10.0"),
    MICROPROFILE("MicroProfile", "7.1"),
    WILDFLY("WildFly", "39");

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** The order of versions, by their numbers. */
    static final Comparator<String> ORDER = Comparator.comparing(Tested::numbers, Arrays::compare);

    final String title;
    final String newest;

    Tested(String title, String newest) {
        this.title = title;
        this.newest = newest;
    }

    private static BigInteger[] numbers(String version) {
        return NUMBER.matcher(version)
                .results()
                .map(number -> new BigInteger(number.group()))
                .toArray(BigInteger[]::new);
    }

    boolean covers(String version) {
        return ORDER.compare(version, newest) <= 0;
    }

    void noteIfNewer(String version, Plan plan) {
        if (!covers(version)) {
            plan.note(
                    "%s %s is untested: MPREG's tests on this server end at %s. See docs/reference/platforms.md"
                            .formatted(title, version, newest));
        }
    }
}
