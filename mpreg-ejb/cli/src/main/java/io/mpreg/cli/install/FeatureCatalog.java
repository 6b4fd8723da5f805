package io.mpreg.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The features of a Liberty installation, and the versions that each accepts of others. */
final class FeatureCatalog {
    private static final Pattern VERSIONED = Pattern.compile("(.+)-(\\d+\\.\\d+)");
    private static final Pattern TOLERATES = Pattern.compile("ibm\\.tolerates:=\"?([\\d., ]+)");

    /** The text up to a comma outside quotes. */
    private static final Pattern CLAUSE = Pattern.compile("(?:[^,\"]++|\"[^\"]*+\")++");

    /**
     * A feature.
     *
     * @param name its name in {@code server.xml}; empty for a private one
     * @param needs the symbolic names of which it needs one each, the preferred first
     * @param platforms the platforms that have it, such as {@code microProfile-7.0}
     */
    record Feature(String symbol, String name, List<List<String>> needs, List<String> platforms) {
        /**
         * Returns its name without the version, in lower case; for a private one a dot and the last
         * part.
         */
        String family() {
            String base =
                    VERSIONED
                            .matcher(name.isEmpty() ? symbol : name)
                            .replaceFirst("$1")
                            .toLowerCase(Locale.ROOT);
            return name.isEmpty() ? '.' + base.substring(base.lastIndexOf('.') + 1) : base;
        }

        /** Returns its version; empty for a versionless feature. */
        String version() {
            Matcher parts = VERSIONED.matcher(symbol);
            return parts.matches() ? parts.group(2) : "";
        }
    }

    private final Map<String, Feature> bySymbol = new TreeMap<>();
    private final Map<String, Feature> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final String productVersion;

    FeatureCatalog(Path home) throws IOException {
        Properties product = new Properties();
        for (Path file : Plan.list(home.resolve("lib/versions"), "openliberty\\.properties")) {
            product.load(new ByteArrayInputStream(Files.readAllBytes(file)));
        }
        this.productVersion = product.getProperty("com.ibm.websphere.productVersion", "").strip();
        for (Path file : Plan.list(home.resolve("lib/features"), ".*\\.mf")) {
            // Their lines are too long for java.util.jar.Manifest.
            Map<String, String> headers = new HashMap<>();
            new String(Files.readAllBytes(file), UTF_8)
                    .replaceAll("\\r?\\n ", "")
                    .lines()
                    .map(line -> line.split(": *", 2))
                    .filter(parts -> parts.length == 2)
                    .forEach(parts -> headers.put(parts[0], parts[1].strip()));
            Feature feature =
                    new Feature(
                            symbol(headers.getOrDefault("Subsystem-SymbolicName", "")),
                            headers.getOrDefault("IBM-ShortName", ""),
                            CLAUSE.matcher(headers.getOrDefault("Subsystem-Content", ""))
                                    .results()
                                    .map(MatchResult::group)
                                    .filter(clause -> clause.contains("osgi.subsystem.feature"))
                                    .map(FeatureCatalog::choices)
                                    .toList(),
                            List.of(headers.getOrDefault("WLP-Platform", "").split(" *, *", -1)));
            bySymbol.put(feature.symbol, feature);
            byName.put(feature.name, feature);
        }
        byName.remove("");
    }

    private static String symbol(String clause) {
        return clause.split(";", 2)[0].strip();
    }

    private static List<String> choices(String clause) {
        List<String> symbols = new ArrayList<>(List.of(symbol(clause)));
        Matcher others = TOLERATES.matcher(clause);
        if (others.find()) {
            for (String version : others.group(1).split(",", -1)) {
                symbols.add(
                        VERSIONED.matcher(symbols.get(0)).replaceFirst("$1-" + version.strip()));
            }
        }
        return symbols;
    }

    Optional<Feature> find(String name) {
        return Optional.ofNullable(byName.getOrDefault(name, bySymbol.get(name)));
    }

    /** Returns the features of a family that have a version, the oldest first. */
    List<Feature> versions(String family) {
        return bySymbol.values().stream()
                .filter(
                        feature ->
                                feature.family().equalsIgnoreCase(family)
                                        && !feature.version().isEmpty())
                .sorted(Comparator.comparing(Feature::version, Tested.ORDER))
                .toList();
    }

    /** Returns the version of Liberty itself; empty if it does not tell. */
    String productVersion() {
        return productVersion;
    }

    /** The features as they resolve if some families have a fixed version. */
    final class Fixed {
        private final Map<String, String> versions;
        private final Map<String, Boolean> fitting = new HashMap<>();

        Fixed(Map<String, String> versions) {
            this.versions = Map.copyOf(versions);
        }

        boolean fits(Feature feature) {
            // Features may need each other.
            Boolean known = fitting.putIfAbsent(feature.symbol, true);
            if (known != null) {
                return known;
            }
            String version = feature.version();
            boolean fits =
                    (version.isEmpty()
                                    || versions.getOrDefault(feature.family(), version)
                                            .equals(version))
                            && parts(feature).size() == feature.needs.size();
            fitting.put(feature.symbol, fits);
            return fits;
        }

        /** Returns the features that one takes directly. */
        List<Feature> parts(Feature feature) {
            return feature.needs.stream()
                    .flatMap(
                            choices ->
                                    choices.stream()
                                            .flatMap(
                                                    symbol ->
                                                            Stream.ofNullable(bySymbol.get(symbol)))
                                            .filter(this::fits)
                                            .limit(1))
                    .toList();
        }

        /** Returns whether a feature is of a family, or takes one of it at any depth. */
        boolean brings(Feature feature, String family) {
            Set<String> seen = new HashSet<>();
            Deque<Feature> open = new ArrayDeque<>(List.of(feature));
            while (!open.isEmpty()) {
                Feature next = open.pop();
                if (next.family().equalsIgnoreCase(family)) {
                    return true;
                }
                if (seen.add(next.symbol)) {
                    open.addAll(parts(next));
                }
            }
            return false;
        }
    }
}
