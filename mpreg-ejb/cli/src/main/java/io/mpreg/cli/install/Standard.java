package io.mpreg.cli.install;

import io.mpreg.cli.install.FeatureCatalog.Feature;
import io.mpreg.cli.terminal.CommandFailure;
import java.util.List;
import java.util.stream.Stream;

/**
 * A family of standards in Liberty. Each of its levels is a private feature, on which the public
 * features of that level depend.
 */
enum Standard {
    JAKARTA_EE(Tested.JAKARTA_EE, "jakartaee|javaee", ".eecompatible", "10.0"),
    MICROPROFILE(Tested.MICROPROFILE, "microProfile", ".mpcompatible", "6.0");

    final Tested tested;

    /** The family of the private features. */
    final String family;

    private final String platformName;
    private final String oldest;

    Standard(Tested tested, String platformNames, String family, String oldest) {
        this.tested = tested;
        this.platformName = "(?i)(" + platformNames + ")-\\d+\\.\\d+";
        this.family = family;
        this.oldest = oldest;
    }

    /** Returns whether the text of a {@code <platform>} names a level of this standard. */
    boolean has(String platform) {
        return platform.matches(platformName);
    }

    /** Returns whether a platform is a level of this standard on which MPREG cannot run. */
    boolean isTooOld(String platform) {
        return has(platform) && Tested.ORDER.compare(levelOf(platform), oldest) < 0;
    }

    private static String levelOf(String platform) {
        return platform.substring(platform.indexOf('-') + 1);
    }

    /**
     * Returns the levels of a Liberty on which MPREG can run, by preference: the tested ones from
     * the newest down, then the later ones.
     */
    List<String> levels(FeatureCatalog catalog) {
        List<String> all =
                catalog.versions(family).stream()
                        .map(Feature::version)
                        .filter(level -> Tested.ORDER.compare(level, oldest) >= 0)
                        .toList();
        // A Liberty with few features may have no level yet, and is told what to add.
        return all.isEmpty()
                ? List.of(tested.newest)
                : Stream.concat(
                                all.stream().filter(tested::covers).sorted(Tested.ORDER.reversed()),
                                all.stream().filter(level -> !tested.covers(level)))
                        .toList();
    }

    /** Returns the levels that a server's platforms leave: the one that they name, or all. */
    List<String> levels(FeatureCatalog catalog, List<String> platforms) {
        List<String> named = platforms.stream().filter(this::has).toList();
        List<String> levels = named.stream().map(Standard::levelOf).distinct().toList();
        if (levels.size() > 1) {
            throw CommandFailure.wrongUse(
                    "the server has the platforms " + String.join(", ", named) + "; keep one");
        }
        if (!levels(catalog).containsAll(levels)) {
            throw CommandFailure.wrongUse(
                    "this Liberty has no features of the platform "
                            + named.get(0)
                            + "; add them with bin/featureUtility installFeature, or upgrade Liberty");
        }
        return levels.isEmpty() ? levels(catalog) : levels;
    }
}
