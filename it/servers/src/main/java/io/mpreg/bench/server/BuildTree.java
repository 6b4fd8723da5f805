package io.mpreg.bench.server;

import io.mpreg.bench.server.deploy.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The locations of build outputs.
 *
 * @param root the project's root folder
 */
public record BuildTree(Path root) {

    public Path liberty() {
        return root.resolve("liberty-config/target/wlp");
    }

    public Path wildfly() {
        return only(root.resolve("liberty-config/target"), "wildfly-[0-9].*");
    }

    /** Returns the version of an application server. */
    public String version(Product product) throws IOException {
        if (product == Product.WILDFLY) {
            return wildfly().getFileName().toString().substring("wildfly-".length());
        }
        Properties properties = new Properties();
        try (InputStream in =
                Files.newInputStream(liberty().resolve("lib/versions/openliberty.properties"))) {
            properties.load(in);
        }
        return properties.getProperty("com.ibm.websphere.productVersion", "unknown");
    }

    Path libertyConfig() {
        return root.resolve("liberty-config/src/main/liberty/config");
    }

    /** The jar of the provider of JCache. */
    public Path cacheProvider() {
        return only(
                root.resolve("mpreg-api/jcache/target"), "mpreg-jcache-[0-9.]*(-SNAPSHOT)?\\.jar");
    }

    /** The jar of the filter that writes an HTTP session before the response ends. */
    public Path sessionFilter() {
        return only(
                root.resolve("mpreg-api/sessions/target"),
                "mpreg-sessions-[0-9.]*(-SNAPSHOT)?\\.jar");
    }

    /** Returns the shipped drop-in or script that turns on Reactive Messaging. */
    Path reactive(Product product) {
        return only(
                root.resolve("liberty-config/src/main/" + product.label() + "/reactive"),
                "mpreg-reactive\\.(xml|cli)");
    }

    /** The jar of the connector of Reactive Messaging. */
    Path connector() {
        return only(
                root.resolve("mpreg-api/reactive/target"),
                "mpreg-reactive-[0-9.]*(-SNAPSHOT)?\\.jar");
    }

    Path adapter() {
        return root.resolve("mpreg-api/rar/target/mpreg-jms.rar");
    }

    public Path commandLine() {
        return root.resolve("it/cli/mpreg");
    }

    /** Runs {@code mpreg install} on the folder of a server. */
    void install(NodeSpec spec, Path server, Path home, ServerSetup setup) throws IOException {
        Tool.run(
                "mpreg install",
                new ProcessBuilder(
                        commandLine().toString(),
                        "install",
                        server.toString(),
                        "--home=" + home,
                        "--jms=" + setup.jms().isPresent(),
                        "--sessions=" + (setup.sessions() && spec.product() == Product.LIBERTY)),
                spec.folder().resolve("install.out"));
    }

    Path ear() {
        return root.resolve("mpreg-ear/target/mpreg.ear");
    }

    Path sample() {
        return root.resolve("it/sample/target/desk.war");
    }

    Path orders() {
        return root.resolve("it/orders/target/orders.war");
    }

    /** The jar of the API. */
    public Path api() {
        return only(root.resolve("mpreg-api/target"), "mpreg-api-[0-9.]*(-SNAPSHOT)?\\.jar");
    }

    /** Returns the parent folder of running servers. */
    Path servers() {
        return root.resolve("it/bench/target/servers");
    }

    private static Path only(Path folder, String name) {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> found =
                    files.filter(file -> file.getFileName().toString().matches(name))
                            .collect(Collectors.toList());
            if (found.size() != 1) {
                throw new IllegalStateException(
                        "one " + name + " expected in " + folder + ", found " + found);
            }
            return found.get(0);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + folder, e);
        }
    }
}
