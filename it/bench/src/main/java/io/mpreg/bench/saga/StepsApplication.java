package io.mpreg.bench.saga;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.bench.Await;
import io.mpreg.bench.rig.RigNode;
import io.mpreg.bench.saga.steps.SagaLog;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The WAR with the steps, and its versions on the servers of a rig. */
final class StepsApplication {

    private static final String PACKAGE = "io/mpreg/bench/saga/steps/";
    private static final String CLASSES = "WEB-INF/classes/";
    private static final int PATIENCE_MS = 5_000;

    // By name: this process lacks the Jakarta APIs to load some of them.
    private static final List<String> TYPES =
            List.of(
                    PACKAGE + "StepFunctions",
                    PACKAGE + "StepsVersion",
                    PACKAGE + "SagaLog",
                    "io/mpreg/history/SagaEntry",
                    "io/mpreg/history/SagaEntry$Kind");

    private final Path root;
    private final SagaLog log;
    private final Map<RigNode, Integer> deployed = new HashMap<>();
    private int version;

    StepsApplication(Path root, SagaLog log) {
        this.root = root;
        this.log = log;
    }

    /** Writes the newest version, and returns its file. */
    Path pack() throws IOException {
        Path war = log.folder().resolve("steps.war");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(war))) {
            for (String type : TYPES) {
                zip.putNextEntry(new ZipEntry(CLASSES + type + ".class"));
                try (InputStream in = getClass().getResourceAsStream("/" + type + ".class")) {
                    Objects.requireNonNull(in, type).transferTo(zip);
                }
            }
            for (String file :
                    List.of("WEB-INF/beans.xml", "WEB-INF/jboss-deployment-structure.xml")) {
                zip.putNextEntry(new ZipEntry(file));
                Files.copy(root.resolve("it/sample/src/main/webapp").resolve(file), zip);
            }
            zip.putNextEntry(new ZipEntry(CLASSES + PACKAGE + "folder.txt"));
            zip.write(log.folder().toAbsolutePath().toString().getBytes(UTF_8));
            zip.putNextEntry(new ZipEntry(CLASSES + PACKAGE + "version.txt"));
            zip.write(Integer.toString(version).getBytes(UTF_8));
        }
        return war;
    }

    /** Gives running servers a new version, which they take up by themselves. */
    void redeploy(List<RigNode> nodes) throws IOException {
        version++;
        Path war = pack();
        for (RigNode node : nodes) {
            new Servers(root).replaceApplication(node.spec(), war);
            deployed.put(node, version);
        }
    }

    /** Waits until servers run the versions that they were given. */
    void await(List<RigNode> nodes) throws InterruptedException {
        for (RigNode node : nodes) {
            String wanted = Integer.toString(deployed.getOrDefault(node, 0));
            Await.until(
                    () -> "version %s of the steps at %s: %s".formatted(wanted, node, ask(node)),
                    () -> ask(node).equals(wanted));
        }
    }

    /** Returns the version at a node, or the failure of the question. */
    private static String ask(RigNode node) {
        try {
            URLConnection connection =
                    URI.create(node.spec().http() + "/steps/version").toURL().openConnection();
            connection.setReadTimeout(PATIENCE_MS);
            try (InputStream in = connection.getInputStream()) {
                return new String(in.readAllBytes(), UTF_8);
            }
        } catch (IOException e) {
            return e.toString();
        }
    }
}
