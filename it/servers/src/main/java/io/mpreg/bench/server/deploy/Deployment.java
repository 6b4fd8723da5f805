package io.mpreg.bench.server.deploy;

import io.mpreg.bench.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An application for a test server, whose archive has been read once.
 *
 * @param name the file's name without its extension
 * @param type {@code war} or {@code ear}
 * @param features the features of Open Liberty that it needs beyond those of MPREG
 * @param needsApi whether it uses MPREG's API, itself or through the connector of its channels
 * @param options further options of {@code mpreg jms configure}
 */
public record Deployment(
        Path file,
        String name,
        String type,
        Set<String> features,
        boolean needsApi,
        List<String> options) {

    private static final Pattern FILE_NAME = Pattern.compile("(?is)(.+)\\.(war|ear)");

    /** The names of the EAR and of the resource adapter. */
    private static final Set<String> RESERVED = Set.of("mpreg", "mpreg-jms");

    /**
     * Reads the archives for one server.
     *
     * @throws UsageException if one is missing or broken, or two would have the same name
     */
    public static List<Deployment> of(List<Path> files) {
        List<Deployment> all = new ArrayList<>();
        Map<String, Path> names = new HashMap<>();
        for (Path file : files) {
            Deployment next = of(file.toAbsolutePath());
            String name = next.name.toLowerCase(Locale.ROOT);
            if (RESERVED.contains(name)) {
                throw new UsageException(
                        next.file + " has a name that MPREG itself uses; rename the file");
            }
            Path earlier = names.put(name, next.file);
            if (earlier != null) {
                throw new UsageException(
                        "%s and %s would both be the application '%s'; rename or leave out one"
                                .formatted(earlier, next.file, next.name));
            }
            all.add(next);
        }
        return all;
    }

    private static Deployment of(Path file) {
        if (!Files.exists(file)) {
            throw new UsageException("there is no file " + file);
        }
        if (Files.isDirectory(file)) {
            throw new UsageException(file + " is a folder; name a packed WAR or EAR");
        }
        Matcher name = FILE_NAME.matcher(String.valueOf(file.getFileName()));
        if (!name.matches()) {
            throw new UsageException(file + " does not end in .war or .ear");
        }
        // Both servers expand ${...} in names, and WildFly passes over hidden files.
        if (name.group(1).matches("(?s)\\..*|.*(\\$\\{|\\p{Cntrl}).*")) {
            throw new UsageException(
                    file
                            + " begins with a dot, or has '${' or a control character in its name;"
                            + " rename the file");
        }
        try {
            Set<String> features = new TreeSet<>(LibertyFeatures.of(file));
            boolean needsApi = features.remove(LibertyFeatures.MPREG_API);
            return new Deployment(
                    file,
                    name.group(1),
                    name.group(2).toLowerCase(Locale.ROOT),
                    Collections.unmodifiableSet(features),
                    needsApi,
                    List.of());
        } catch (IOException | IllegalArgumentException e) {
            throw new UsageException(
                    "%s cannot be read as an archive (%s); build or copy it again"
                            .formatted(file, e.getMessage()));
        }
    }

    /** Returns it with one more option of {@code mpreg jms configure}. */
    public Deployment with(String option) {
        return new Deployment(
                file,
                name,
                type,
                features,
                needsApi,
                Stream.concat(options.stream(), Stream.of(option)).toList());
    }

    /** Returns whether it uses Reactive Messaging. */
    public boolean hasChannels() {
        return features.contains(LibertyFeatures.CHANNELS);
    }

    /** Returns whether it has message-driven beans. */
    public boolean hasMessageDrivenBeans() {
        return features.contains(LibertyFeatures.MESSAGE_DRIVEN);
    }

    /** Returns the name of its file in a server. */
    public String fileName() {
        return name + "." + type;
    }
}
