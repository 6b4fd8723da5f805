package io.mpreg.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The modules of a WildFly installation, which tell its version and its extensions. */
final class WildFlyHome {
    /** The name of a jar in a module, or its Maven coordinates. */
    private static final Pattern VERSION = Pattern.compile("wildfly-undertow[\\w-]*?[-:](\\d+)\\.");

    private final List<Path> roots = new ArrayList<>();

    /**
     * Finds the modules.
     *
     * @param modulePath the value of {@code JBOSS_MODULEPATH}, which may be empty
     */
    WildFlyHome(Path home, String modulePath) throws IOException {
        for (Path root :
                Stream.concat(
                                Stream.of(home.resolve("modules")),
                                Stream.of(modulePath.split(File.pathSeparator, -1))
                                        .filter(entry -> !entry.isEmpty())
                                        .map(Path::of))
                        .toList()) {
            roots.add(root);
            roots.addAll(Plan.list(root.resolve("system/layers"), ".*"));
            roots.addAll(Plan.list(root.resolve("system/add-ons"), ".*"));
        }
    }

    private Optional<Path> descriptor(String module) {
        return roots.stream()
                .map(root -> root.resolve(module.replace('.', '/')).resolve("main/module.xml"))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    boolean has(String module) {
        return descriptor(module).isPresent();
    }

    /** Returns whether it is of Java EE. Later versions have that module only as an alias. */
    boolean isBeforeJakarta() throws IOException {
        Optional<Path> servlets = descriptor("javax.servlet.api");
        return servlets.isPresent()
                && !Plan.list(Plan.folderOf(servlets.get()), ".*\\.jar").isEmpty();
    }

    Optional<String> majorVersion() throws IOException {
        Optional<Path> web = descriptor("org.wildfly.extension.undertow");
        Matcher version =
                VERSION.matcher(
                        web.isEmpty() ? "" : new String(Files.readAllBytes(web.get()), UTF_8));
        return version.find() ? Optional.of(version.group(1)) : Optional.empty();
    }
}
