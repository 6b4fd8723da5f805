package io.mpreg.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.jms.archive.XmlElement;
import io.mpreg.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The installation in a Liberty server, as drop-ins and the files that they name. */
final class LibertyInstaller implements Installer {
    private static final String EAR = "apps/mpreg.ear";
    private static final String RAR = "mpreg-jms.rar";
    private static final List<String> SESSION_JARS =
            List.of("mpreg-jcache.jar", "mpreg-sessions.jar");
    private static final String DEFAULT_FACTORY = "id=\"DefaultJMSConnectionFactory\"";
    private static final Pattern SIGNATURE =
            Pattern.compile(
                    "(?s)(.*)<!-- mpreg install upgrades this file while it is unchanged: (\\w+) -->\\s*");

    private static final Pattern FEATURE = Pattern.compile("(?<=<feature>)(\\w+)-[\\d.]+");
    private static final String HEALTH = "mpHealth";
    private static final String NO_HEALTH =
            "    <!-- Without the health feature, as asked for. -->\n";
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
                    HEALTH);

    private static final String NODE =
            """
            <server description="MPREG">
              <featureManager>
            %s  </featureManager>

              <!-- An application shares the API with <classloader commonLibraryRef="mpreg"/>. -->
              <library id="mpreg">
                <fileset dir="${server.config.dir}/mpreg" includes="*.jar"/>
              </library>

              <enterpriseApplication id="mpreg" name="mpreg" location="mpreg.ear">
                <classloader commonLibraryRef="mpreg"/>
              </enterpriseApplication>
            %s</server>
            """;

    private static final String TUNING =
            """

              <webContainer upgradewritetimeout="10000"/>
              <variable name="mpreg.transport.streams" defaultValue="true"/>
            """;

    private final LibertyConfig config;
    private final Path server;
    private final Path node;
    private final Path jms;
    private final Path sessions;

    LibertyInstaller(LibertyConfig config) {
        this.config = config;
        this.server = config.server;
        this.node = server.resolve("configDropins/defaults/mpreg.xml");
        this.jms = node.resolveSibling("mpreg-jms.xml");
        this.sessions = node.resolveSibling("mpreg-sessions.xml");
    }

    @Override
    public boolean isRunning() throws IOException {
        for (Path folder : List.of(config.output(), server)) {
            Path file = folder.resolve("workarea/.sLock");
            if (Files.exists(file)) {
                try (FileChannel channel = FileChannel.open(file);
                        FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
                    if (lock == null) {
                        return true;
                    }
                }
            }
        }
        // Its output folder may be set in an environment that this command does not have.
        return Processes.any(
                arguments ->
                        arguments.contains(
                                        config.home.resolve("bin/tools/ws-server.jar").toString())
                                && arguments.contains(String.valueOf(server.getFileName()))
                                && server.startsWith(config.home));
    }

    /** Returns the top elements of the user's own files. */
    private Stream<XmlElement> own() {
        return config.elements()
                .filter(
                        element ->
                                !List.of(node, jms, sessions)
                                        .contains(LibertyConfig.fileOf(element)));
    }

    private Stream<XmlElement> managed(String tag) {
        return own().filter(element -> element.tag().equals("featureManager"))
                .flatMap(manager -> manager.children(tag).stream());
    }

    @Override
    public void install(Release release, Wishes wishes, Plan plan) throws IOException {
        if (!config.damaged().isEmpty()) {
            throw CommandFailure.wrongUse(
                    config.damaged().get(0)
                            + " is no XML since the edit of an earlier mpreg install; run mpreg uninstall, and install again");
        }
        config.notes().forEach(plan::note);
        Map<Path, String> dropIns = new LinkedHashMap<>();
        if (wishes.jms || Files.exists(jms)) {
            String text = release.text("liberty/messaging/mpreg-jms.xml");
            boolean beside = wishes.jms ? wishes.beside : !read(jms).contains(DEFAULT_FACTORY);
            dropIns.put(
                    jms,
                    beside
                            ? text.replace(DEFAULT_FACTORY, "id=\"mpreg\"")
                                    .replace("This id makes it the default. ", "")
                            : text);
        }
        if (wishes.sessions || Files.exists(sessions)) {
            dropIns.put(sessions, release.text("liberty/sessions/mpreg-sessions.xml"));
        }
        boolean health = wishes.health == null ? !read(node).contains(NO_HEALTH) : wishes.health;
        List<String> ofTheNode =
                OF_THE_NODE.stream().filter(family -> health || !family.equals(HEALTH)).toList();
        FeatureChoice features = features(ofTheNode, dropIns.values(), plan);
        if (wishes.sessions) {
            refuse(
                    element ->
                            element.tag().equals("httpSessionDatabase")
                                    || (element.tag().equals("httpSessionCache")
                                            && Stream.of("libraryRef", "cacheManagerRef", "uri")
                                                    .anyMatch(
                                                            name ->
                                                                    !element.attribute(name)
                                                                            .matches("|mpreg"))),
                    "the server keeps its sessions elsewhere; remove");
        }
        if (wishes.jms && !wishes.beside) {
            removeEngine(features, plan);
        }
        copy(release, wishes, plan);
        checkHealth(features, health, wishes, plan);
        declareNode(
                ofTheNode.stream().filter(features::lacks).map(features::nameOf).toList(),
                health,
                wishes,
                plan);
        for (Map.Entry<Path, String> dropIn : dropIns.entrySet()) {
            write(
                    dropIn.getKey(),
                    FEATURE.matcher(dropIn.getValue())
                            .replaceAll(feature -> features.nameOf(feature.group(1))),
                    dropIn.getKey().equals(jms)
                            ? "the adapter and the factory jms/mpreg"
                            : "the sessions of all applications",
                    plan);
        }
        Exposure.check(new LibertyEndpoints(config).bindings(), config::value, plan);
    }

    private FeatureChoice features(List<String> ofTheNode, Collection<String> dropIns, Plan plan)
            throws IOException {
        List<String> needed = new ArrayList<>(ofTheNode);
        dropIns.stream()
                .flatMap(text -> FEATURE.matcher(text).results())
                .forEach(feature -> needed.add(feature.group(1)));
        List<String> names = managed("feature").map(config::text).toList();
        List<String> platforms = new ArrayList<>(managed("platform").map(config::text).toList());
        if (names.stream().anyMatch(name -> !name.contains("-"))) {
            for (String preferred :
                    config.environment("PREFERRED_PLATFORM_VERSIONS")
                            .orElse("")
                            .split("\\s*,\\s*", -1)) {
                // The first of each kind counts: j for both names of EE, and m for MicroProfile.
                if (!preferred.isEmpty()
                        && platforms.stream()
                                .noneMatch(
                                        known -> known.regionMatches(true, 0, preferred, 0, 1))) {
                    platforms.add(preferred);
                }
            }
        }
        FeatureCatalog catalog = new FeatureCatalog(config.home);
        FeatureChoice features = new FeatureChoice(catalog, names, platforms, needed);
        Tested.LIBERTY.noteIfNewer(catalog.productVersion(), plan);
        for (Standard standard : Standard.values()) {
            standard.tested.noteIfNewer(features.level(standard), plan);
        }
        return features;
    }

    private void checkHealth(FeatureChoice features, boolean health, Wishes wishes, Plan plan)
            throws IOException {
        String present = read(node);
        List<String> own = features.bringing(HEALTH);
        if (Boolean.FALSE.equals(wishes.health) && !own.isEmpty()) {
            throw CommandFailure.wrongUse(
                    "--no-health cannot act, because the server has " + String.join(", ", own));
        }
        boolean adds = health && own.isEmpty();
        if (adds == present.replaceAll("(?s)<!--.*?-->", "").contains(HEALTH)) {
            return;
        }
        if (!present.isEmpty() && isEdited(present)) {
            if (wishes.health != null && own.isEmpty()) {
                throw mustBeReplaced(node);
            }
        } else if (adds) {
            plan.note(
                    "mpHealth answers /health, and hides that path of an application at /; --no-health leaves it out");
        }
    }

    private void removeEngine(FeatureChoice features, Plan plan) throws IOException {
        refuse(
                element ->
                        element.tag().equals("messagingEngine")
                                || !element.children("properties.wasJms").isEmpty()
                                || (element.attribute("id").equals("DefaultJMSConnectionFactory")
                                        && element.children().stream()
                                                .anyMatch(
                                                        child ->
                                                                child.tag()
                                                                        .matches(
                                                                                "properties\\.(?!mpreg-jms).*"))),
                "the server's own broker is in use. Add --beside, or empty its queues (docs/how-to/jms-move.md) and remove");
        for (Path file :
                managed("feature")
                        .filter(
                                feature ->
                                        !features.without(
                                                        config.text(feature), EngineFeatures.ENGINE)
                                                .contains(config.text(feature)))
                        .map(LibertyConfig::fileOf)
                        .distinct()
                        .toList()) {
            if (!file.toRealPath().startsWith(server)) {
                throw CommandFailure.wrongUse(
                        file
                                + " turns on Liberty's messaging engine, and other servers may share it; move its features into this server, or add --beside");
            }
            EngineFeatures.remove(file, config, features, plan);
        }
    }

    private void copy(Release release, Wishes wishes, Plan plan) throws IOException {
        List<Path> strays =
                new ArrayList<>(Plan.list(server.resolve("mpreg"), "mpreg-api-.*\\.jar"));
        strays.addAll(Plan.list(server.resolve("dropins"), "mpreg\\.ear"));
        if (!strays.isEmpty()) {
            throw CommandFailure.wrongUse("the server would load MPREG twice; remove " + strays);
        }
        boolean changed =
                plan.write(
                        server.resolve("mpreg/mpreg-api.jar"),
                        release.bytes("mpreg-api.jar"),
                        "the API");
        changed |= plan.write(server.resolve(EAR), release.bytes("mpreg.ear"), "the node");
        if (wishes.jms || Files.exists(jms) || Files.exists(server.resolve(RAR))) {
            changed |= plan.write(server.resolve(RAR), release.bytes(RAR), "the resource adapter");
        }
        for (String name : SESSION_JARS) {
            Path jar = server.resolve("mpreg").resolve(name);
            if (wishes.sessions || Files.exists(sessions) || Files.exists(jar)) {
                changed |= plan.write(jar, release.bytes(name), "for sessions");
            }
        }
        if (changed && Files.exists(server.resolve(EAR))) {
            plan.remove(
                    config.output().resolve("workarea"),
                    "Liberty's cache of the old modules, as --clean does");
            plan.remove(server.resolve("apps/expanded/mpreg.ear"), "the old node, unpacked");
        }
    }

    private static boolean isNode(XmlElement element) {
        return element.tag().matches("(enterpriseA|a)pplication")
                && !element.attribute("location").isEmpty()
                && (element.attribute("id").equals("mpreg")
                        || element.attribute("location").matches("(.*[/\\\\])?mpreg\\.ear"));
    }

    private boolean isAt(String location, String folder, String place) {
        return server.resolve(folder)
                .resolve(config.expand(location))
                .normalize()
                .equals(server.resolve(place));
    }

    private void declareNode(List<String> added, boolean health, Wishes wishes, Plan plan)
            throws IOException {
        refuse(
                element ->
                        isNode(element)
                                ? !isAt(element.attribute("location"), "apps", EAR)
                                : element.tag().equals("library")
                                        && element.attribute("id").equals("mpreg")
                                        && !Files.exists(node)
                                        && element.children("fileset").stream()
                                                .noneMatch(
                                                        files ->
                                                                isAt(
                                                                        files.attribute("dir"),
                                                                        "",
                                                                        "mpreg")),
                "MPREG is installed by hand in other folders; remove");
        String lines =
                added.stream()
                        .map(name -> "    <feature>" + name + "</feature>\n")
                        .collect(Collectors.joining("", "", health ? "" : NO_HEALTH));
        String tuning = wishes.tune || read(node).contains(TUNING) ? TUNING : "";
        String text = NODE.formatted(lines, tuning);
        if (own().anyMatch(LibertyInstaller::isNode)) {
            // The server declares the node itself, as the shipped server.xml does.
            if (lines.isEmpty() && tuning.isEmpty() && !Files.exists(node)) {
                return;
            }
            text = text.replaceFirst("(?s)\n  <!-- An application.*</enterpriseApplication>\n", "");
        }
        write(
                node,
                text,
                "the node"
                        + (added.isEmpty() ? "" : ", and the features " + String.join(", ", added)),
                plan);
    }

    private static String read(Path file) throws IOException {
        return Files.exists(file)
                ? new String(Files.readAllBytes(file), UTF_8).replaceAll("\r\n?", "\n")
                : "";
    }

    private static boolean isEdited(String content) {
        Matcher signed = SIGNATURE.matcher(content);
        return !signed.matches()
                || !Plan.checksum(signed.group(1).getBytes(UTF_8)).equals(signed.group(2));
    }

    private static void write(Path dropIn, String text, String purpose, Plan plan)
            throws IOException {
        String present = read(dropIn);
        if (present.isEmpty() || present.equals(text) || !isEdited(present)) {
            plan.writeXml(
                    dropIn,
                    (text
                                    + "<!-- mpreg install upgrades this file while it is unchanged: "
                                    + Plan.checksum(text.getBytes(UTF_8))
                                    + " -->\n")
                            .getBytes(UTF_8),
                    purpose);
        } else if (Stream.of("<enterpriseApplication", DEFAULT_FACTORY, "upgradewritetimeout")
                .allMatch(part -> present.contains(part) || !text.contains(part))) {
            plan.note(
                    dropIn
                            + " has your changes, and stays. To get this version's, delete it and repeat the command");
            List<String> lacking =
                    FEATURE.matcher(text)
                            .results()
                            .map(MatchResult::group)
                            .filter(feature -> !present.contains(feature))
                            .toList();
            if (!lacking.isEmpty()) {
                plan.warn(
                        dropIn
                                + " lacks "
                                + String.join(", ", lacking)
                                + ", which fit the server; check its features");
            }
        } else {
            throw mustBeReplaced(dropIn);
        }
    }

    private static CommandFailure mustBeReplaced(Path dropIn) {
        return CommandFailure.wrongUse(
                dropIn
                        + " has your changes, and must be replaced; move them to another file, and delete it");
    }

    private void refuse(Predicate<XmlElement> inTheWay, String remedy) {
        List<String> places =
                own().filter(inTheWay)
                        .map(element -> "<" + element.tag() + "> in " + element.file().name())
                        .distinct()
                        .toList();
        if (!places.isEmpty()) {
            throw CommandFailure.of(
                    ErrorCode.CONFLICT.id(), remedy + " " + String.join(", ", places));
        }
    }

    private static boolean needsMpreg(XmlElement element) {
        return element.tag().equals("properties.mpreg-jms")
                || Stream.of("commonLibraryRef", "privateLibraryRef", "libraryRef", "startAfterRef")
                        .anyMatch(
                                name -> element.attribute(name).matches("(.*[, ])?mpreg([, ].*)?"));
    }

    @Override
    public void uninstall(Plan plan) throws IOException {
        config.notes().forEach(plan::note);
        refuse(
                element ->
                        isNode(element)
                                || needsMpreg(element)
                                || element.descendants().anyMatch(LibertyInstaller::needsMpreg),
                "the server's configuration still needs MPREG; change or remove");
        for (Path file : own().map(LibertyConfig::fileOf).distinct().toList()) {
            EngineFeatures.restore(file, plan);
        }
        for (Path dropIn : List.of(node, jms, sessions)) {
            if (Files.exists(dropIn) && isEdited(read(dropIn))) {
                plan.copy(
                        dropIn,
                        dropIn.resolveSibling(dropIn.getFileName() + ".saved"),
                        "your changes");
            }
            plan.remove(dropIn, "MPREG's configuration");
        }
        for (String file :
                List.of(
                        EAR,
                        "apps/expanded/mpreg.ear",
                        RAR,
                        "mpreg/mpreg-api.jar",
                        "mpreg/mpreg-jcache.jar",
                        "mpreg/mpreg-sessions.jar")) {
            plan.remove(server.resolve(file), "MPREG's code");
        }
        if (!plan.steps().isEmpty()) {
            Stream.of("mpreg", "configDropins/defaults", "configDropins")
                    .map(server::resolve)
                    .forEach(plan::removeIfEmpty);
        }
    }
}
