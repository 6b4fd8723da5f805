package io.mpreg.cli.install;

import io.mpreg.cli.install.FeatureCatalog.Feature;
import io.mpreg.cli.terminal.CommandFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the versions of MPREG's features that fit those of a server. One conflict would make
 * Liberty load no feature at all.
 */
final class FeatureChoice {
    private final FeatureCatalog catalog;
    private final List<Feature> present = new ArrayList<>();

    /** The versions of the server's features and the chosen levels, by family. */
    private final Map<String, String> versions = new HashMap<>();

    /**
     * Makes the choice.
     *
     * @param platforms the platforms of the versionless features
     * @param needed the families of the features that MPREG needs
     * @throws CommandFailure if no versions fit
     */
    FeatureChoice(
            FeatureCatalog catalog,
            List<String> features,
            List<String> platforms,
            List<String> needed) {
        this.catalog = catalog;
        // The features of a user or another product have a prefix, and are not in the catalog.
        features.stream()
                .filter(name -> !name.isEmpty() && !name.contains(":"))
                .forEach(name -> present.add(installed(name)));
        platforms.forEach(FeatureChoice::refuseUnknown);
        refuseOlder(platforms);
        present.stream()
                .filter(feature -> !feature.version().isEmpty())
                .forEach(feature -> versions.put(feature.family(), feature.version()));
        chooseLevels(platforms, needed);
    }

    private Feature installed(String name) {
        return catalog.find(name)
                .orElseThrow(
                        () ->
                                CommandFailure.wrongUse(
                                        name.contains("${")
                                                ? "the feature "
                                                        + name
                                                        + " is unknown; set that variable in the environment of this command"
                                                : "this Liberty lacks the feature "
                                                        + name
                                                        + "; add it with bin/featureUtility installFeature"));
    }

    private static void refuseUnknown(String platform) {
        if (Stream.of(Standard.values()).noneMatch(standard -> standard.has(platform))) {
            throw CommandFailure.wrongUse(
                    "the platform "
                            + platform
                            + " is unknown; "
                            + (platform.contains("${")
                                    ? "set that variable in the environment of this command"
                                    : "write it like jakartaee-10.0 or microProfile-7.0"));
        }
    }

    private void refuseOlder(List<String> platforms) {
        List<FeatureCatalog.Fixed> levels =
                Standard.JAKARTA_EE.levels(catalog).stream()
                        .map(level -> catalog.new Fixed(Map.of(Standard.JAKARTA_EE.family, level)))
                        .toList();
        List<String> older = new ArrayList<>();
        for (Standard standard : Standard.values()) {
            platforms.stream().filter(standard::isTooOld).forEach(older::add);
        }
        present.stream()
                .filter(feature -> levels.stream().noneMatch(level -> level.fits(feature)))
                .forEach(feature -> older.add(feature.name()));
        if (!older.isEmpty()) {
            throw CommandFailure.wrongUse(
                    "MPREG needs at least Jakarta EE 10 and MicroProfile 6, and the server has "
                            + String.join(", ", older)
                            + ". Move it to a newer level, or run MPREG in another server and connect to that");
        }
    }

    private void chooseLevels(List<String> platforms, List<String> needed) {
        String lack = "";
        for (String ee : Standard.JAKARTA_EE.levels(catalog, platforms)) {
            for (String microProfile : Standard.MICROPROFILE.levels(catalog, platforms)) {
                versions.put(Standard.JAKARTA_EE.family, ee);
                versions.put(Standard.MICROPROFILE.family, microProfile);
                versions.put(".mpversion", microProfile);
                if (!levelsFit()) {
                    continue;
                }
                List<String> missing =
                        needed.stream().filter(family -> fitting(family).isEmpty()).toList();
                if (missing.isEmpty()) {
                    return;
                }
                if (lack.isEmpty()) {
                    lack =
                            "this Liberty lacks %s for Jakarta EE %s and MicroProfile %s; add them with bin/featureUtility installFeature"
                                    .formatted(String.join(", ", missing), ee, microProfile);
                }
            }
        }
        throw CommandFailure.wrongUse(
                lack.isEmpty()
                        ? Stream.concat(platforms.stream(), present.stream().map(Feature::name))
                                        .toList()
                                + " fit no MicroProfile and Jakarta EE of this Liberty together; take them from one level of each"
                        : lack);
    }

    /** Returns whether the levels fit each other, and the server's features. */
    private boolean levelsFit() {
        FeatureCatalog.Fixed fixed = catalog.new Fixed(versions);
        return present.stream().allMatch(fixed::fits)
                && catalog.versions(Standard.MICROPROFILE.family).stream()
                        .filter(level -> level.version().equals(level(Standard.MICROPROFILE)))
                        .allMatch(fixed::fits);
    }

    /* Some features of MicroProfile fit any level, so those that the level names come first. */
    private Optional<Feature> fitting(String family) {
        String platform = "microProfile-" + level(Standard.MICROPROFILE);
        return catalog.versions(family).stream()
                .filter(
                        candidate -> {
                            Map<String, String> with = new HashMap<>(versions);
                            with.putIfAbsent(candidate.family(), candidate.version());
                            FeatureCatalog.Fixed fixed = catalog.new Fixed(with);
                            return fixed.fits(candidate) && present.stream().allMatch(fixed::fits);
                        })
                .max(
                        Comparator.comparing(
                                        (Feature found) -> found.platforms().contains(platform))
                                .thenComparing(Feature::version, Tested.ORDER));
    }

    String level(Standard standard) {
        return Objects.requireNonNull(versions.get(standard.family));
    }

    /** Returns the name of the chosen feature of a needed family. */
    String nameOf(String family) {
        return fitting(family).orElseThrow().name();
    }

    /**
     * Returns whether the server lacks the chosen feature of a needed family. MicroProfile's are
     * left to an umbrella or a versionless feature, so that they follow its version.
     */
    boolean lacks(String family) {
        Feature feature = fitting(family).orElseThrow();
        return !present.contains(feature)
                && !(family.startsWith("mp")
                        && present.stream()
                                .map(Feature::family)
                                .anyMatch(List.of("microprofile", feature.family())::contains));
    }

    /** Returns the server's features that are of a family, or turn one of it on. */
    List<String> bringing(String family) {
        FeatureCatalog.Fixed fixed = catalog.new Fixed(versions);
        return present.stream()
                .filter(feature -> fixed.brings(feature, family))
                .map(Feature::name)
                .toList();
    }

    /**
     * Returns what a feature of the server is without a family: itself, its other parts, or
     * nothing.
     */
    List<String> without(String name, String family) {
        FeatureCatalog.Fixed fixed = catalog.new Fixed(versions);
        Optional<Feature> feature = catalog.find(name).filter(found -> fixed.brings(found, family));
        return feature.isEmpty()
                ? List.of(name)
                : !feature.get().family().equals("jakartaee")
                        ? List.of()
                        : fixed.parts(feature.get()).stream()
                                .filter(
                                        part ->
                                                !part.name().isEmpty()
                                                        && !fixed.brings(part, family))
                                .map(Feature::name)
                                .sorted()
                                .toList();
    }
}
