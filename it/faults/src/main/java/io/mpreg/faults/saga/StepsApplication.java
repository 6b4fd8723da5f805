package io.mpreg.faults.saga;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.bench.Await;
import io.mpreg.bench.WebArchive;
import io.mpreg.bench.server.Servers;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.saga.steps.SagaLog;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The WAR with the steps, and its versions on the servers of a rig. */
final class StepsApplication {

    private static final String PACKAGE = "io.mpreg.faults.saga.steps.";
    private static final int PATIENCE_MS = 5_000;

    // By name: this process lacks the Jakarta APIs to load some of them.
    private static final List<String> TYPES =
            List.of(
                    PACKAGE + "StepFunctions",
                    PACKAGE + "BankFunctions",
                    PACKAGE + "BankFunctions$Effect",
                    PACKAGE + "StepsVersion",
                    PACKAGE + "SagaLog",
                    "io.mpreg.history.SagaEntry",
                    "io.mpreg.history.SagaEntry$Kind");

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
        WebArchive war = new WebArchive();
        for (String type : TYPES) {
            war.type(type);
        }
        for (String file : List.of("beans.xml", "jboss-deployment-structure.xml")) {
            war.file(file, root.resolve("it/sample/src/main/webapp/WEB-INF").resolve(file));
        }
        String resources = "classes/" + PACKAGE.replace('.', '/');
        return war.text(resources + "folder.txt", log.folder().toAbsolutePath().toString())
                .text(resources + "version.txt", Integer.toString(version))
                .writeTo(log.folder().resolve("steps.war"));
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
