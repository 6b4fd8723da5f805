package io.mpreg.cli.install;

import io.mpreg.cli.install.FeatureCatalog.Feature;
import io.mpreg.cli.terminal.CommandFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the versions of MPREG's features that fit those of a server. One conflict would make
 * Liberty load no feature at all.
 */
final class FeatureChoice {
    private static final List<String> OF_THE_NODE =
            List.of(
                    "servlet",
                    "websocket",
                    "cdi",
                    "enterpriseBeansLite",
                    "concurrent",
                    "jsonb",
                    "mpConfig",
                    "mpFaultTolerance",
                    "mpHealth");

    /** The versions for Jakarta EE 10, by preference. */
    private static final List<String> MICROPROFILE = List.of("7.0", "7.1", "6.1", "6.0");

    private final FeatureCatalog catalog;
    private final List<Feature> present = new ArrayList<>();
    private final Map<String, String> versions = new HashMap<>(Map.of(".eecompatible", "10.0"));
    private final List<String> added = new ArrayList<>();

    /**
     * Makes the choice.
     *
     * @param platforms the platforms of the versionless features
     * @throws CommandFailure if no versions fit
     */
    FeatureChoice(FeatureCatalog catalog, List<String> features, List<String> platforms) {
        this.catalog = catalog;
        // The features of a user or another product have a prefix, and are not in the catalog.
        features.stream()
                .filter(name -> !name.isEmpty() && !name.contains(":"))
                .forEach(name -> present.add(installed(name)));
        List<String> older =
                Stream.concat(
                                platforms.stream()
                                        .filter(
                                                name ->
                                                        !name.matches(
                                                                "(?i)jakartaee-10\\.0|microProfile-[67]\\.\\d")),
                                unfit().stream())
                        .toList();
        if (!older.isEmpty()) {
            throw CommandFailure.wrongUse(
                    "MPREG needs Jakarta EE 10, and the server has "
                            + String.join(", ", older)
                            + ". Move it to Jakarta EE 10, or run MPREG in another server and connect to that");
        }
        present.stream()
                .filter(feature -> !feature.version().isEmpty())
                .forEach(feature -> versions.put(feature.family(), feature.version()));
        List<String> named =
                platforms.stream()
                        .filter(name -> name.matches("(?i)micro.*"))
                        .map(name -> name.substring(name.indexOf('-') + 1))
                        .toList();
        String refusal = "";
        for (String microProfile : named.isEmpty() ? MICROPROFILE : named) {
            versions.put(".mpcompatible", microProfile);
            versions.put(".mpversion", microProfile);
            List<String> missing =
                    OF_THE_NODE.stream().filter(family -> fitting(family).isEmpty()).toList();
            if (missing.isEmpty()) {
                addMissing();
                return;
            }
            if (refusal.isEmpty() && unfit().isEmpty()) {
                refusal =
                        "this Liberty lacks "
                                + String.join(", ", missing)
                                + " for Jakarta EE 10 and MicroProfile "
                                + microProfile
                                + "; add them with bin/featureUtility installFeature";
            }
        }
        throw CommandFailure.wrongUse(
                refusal.isEmpty()
                        ? "the features "
                                + features
                                + " fit no MicroProfile from 6.0 to 7.1 together; take them from one version"
                        : refusal);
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

    private List<String> unfit() {
        FeatureCatalog.Fixed fixed = catalog.new Fixed(versions);
        return present.stream().filter(feature -> !fixed.fits(feature)).map(Feature::name).toList();
    }

    private Optional<Feature> fitting(String family) {
        return catalog.versions(family).stream()
                .filter(
                        candidate -> {
                            Map<String, String> with = new HashMap<>(versions);
                            with.putIfAbsent(candidate.family(), candidate.version());
                            FeatureCatalog.Fixed fixed = catalog.new Fixed(with);
                            return fixed.fits(candidate) && present.stream().allMatch(fixed::fits);
                        })
                .reduce((older, newer) -> newer);
    }

    /* MicroProfile's are left to an umbrella that has them, so that they follow its version. */
    private void addMissing() {
        for (String family : OF_THE_NODE) {
            Feature feature = fitting(family).orElseThrow();
            boolean has =
                    present.contains(feature)
                            || (family.startsWith("mp")
                                    && present.stream()
                                            .anyMatch(
                                                    own ->
                                                            own.family().equals("microprofile")
                                                                    || own.family()
                                                                            .equals(
                                                                                    feature
                                                                                            .family())));
            if (!has) {
                added.add(feature.name());
            }
        }
    }

    /** Returns the features to add. */
    List<String> added() {
        return added;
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
