package io.mpreg.it.contract.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.lock.LockInfo;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.it.contract.Artefacts;
import io.mpreg.it.contract.Node;
import io.mpreg.it.probe.once.Diary;
import io.mpreg.it.probe.once.LockRules;
import io.mpreg.it.probe.once.Ticker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Three applications, one with each attachment, stand for the instances of one application in a
 * cluster. The tests build on each other, and the last one stops the applications.
 */
@ExtendWith(ArquillianExtension.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public class OnceIT {

    private static final List<String> APPLICATIONS = List.of("shared", "bundled", "remote");
    private static final Path DIARY = Path.of("target", "once-diary.txt").toAbsolutePath();
    private static final long EVERY_MS = 200;
    private static final String CONFIGURATION = "META-INF/microprofile-config.properties";

    @ArquillianResource Deployer deployer;

    @Deployment(name = "mpreg", managed = false, testable = false)
    public static EnterpriseArchive mpreg() throws IOException {
        Files.writeString(DIARY, "");
        return Artefacts.configured(
                "mpreg.node.data-dir=" + Files.createTempDirectory(DIARY.getParent(), "once"));
    }

    @Deployment(name = "shared", managed = false, testable = false)
    public static WebArchive shared() {
        return application(Artefacts.shared("shared.war"), "");
    }

    @Deployment(name = "bundled", managed = false, testable = false)
    public static WebArchive bundled() {
        return application(Artefacts.bundled("bundled.war"), "");
    }

    @Deployment(name = "remote", managed = false, testable = false)
    public static WebArchive remote() {
        return application(Artefacts.bundled("remote.war"), "mpreg.client.url=" + Node.webSocket());
    }

    private static WebArchive application(WebArchive war, String configuration) {
        return war.addPackage(Ticker.class.getPackage())
                .addAsResource(new StringAsset(DIARY.toString()), Diary.RESOURCE)
                .addAsResource(
                        new StringAsset("once.every=" + EVERY_MS + "ms\n" + configuration),
                        CONFIGURATION);
    }

    @Test
    @Order(1)
    void locksAndCountersWorkAlikeWithEveryClient() throws Exception {
        deployer.deploy("mpreg");
        deployer.deploy("shared");
        eventually(() -> assertThat(leader("leader")).isEqualTo("shared"));
        deployer.deploy("bundled");
        deployer.deploy("remote");
        for (String application : APPLICATIONS) {
            assertThat(Node.get("/" + application + "/locks"))
                    .isEqualTo(LockRules.expected(application));
        }
        try (RemoteMpregClient client = connect()) {
            assertThat(LockRules.findings(client, "rules-test"))
                    .isEqualTo(LockRules.expected("none"));
        }
    }

    @Test
    @Order(2)
    void eachDueTimeRunsOnceAndAFailedRunIsRepeated() throws Exception {
        eventually(
                () -> assertThat(noted("tick")).map(line -> line.get(1)).containsAll(APPLICATIONS));
        try (RemoteMpregClient client = connect()) {
            client.schedules().pause(Ticker.NAME);
        }
        eventually(
                () -> {
                    List<Long> times =
                            noted("tick").stream()
                                    .map(line -> Long.valueOf(line.get(0)))
                                    .sorted()
                                    .toList();
                    for (int i = 1; i < times.size(); i++) {
                        assertThat(times.get(i) - times.get(i - 1)).isEqualTo(EVERY_MS);
                    }
                    assertThat(noted("failed"))
                            .singleElement()
                            .matches(line -> times.contains(Long.valueOf(line.get(0))));
                });
    }

    @Test
    @Order(3)
    void aLeaderFollowsTheRedeploymentOfItsNode() throws Exception {
        // A shared application learns that its node stops; the others would keep their leases.
        assertThat(leader("leader")).isEqualTo("shared");
        deployer.undeploy("mpreg");
        String leader = leader("leader");
        deployer.deploy("mpreg");
        assertThat(leader).isNotEqualTo("shared");
        eventually(() -> assertThat(leader("leader")).isIn(APPLICATIONS));
    }

    @Test
    @Order(4)
    void aStoppingApplicationEndsItsLeadershipsBeforeOthersBeginAndKeepsNoLock() throws Exception {
        List<String> running = new ArrayList<>(APPLICATIONS);
        try (RemoteMpregClient client = connect()) {
            for (String application : running) {
                assertThat(Node.get("/" + application + "/locks?keep")).isEqualTo("true");
            }
            eventually(
                    () ->
                            assertThat(noted("listener"))
                                    .map(line -> line.get(1))
                                    .containsAll(APPLICATIONS));
            while (!running.isEmpty()) {
                eventually(() -> assertThat(leader("leader")).isIn(running));
                String leader = leader("leader");
                deployer.undeploy(leader);
                running.remove(leader);
                assertThat(noted("listener")).contains(List.of("end", leader));
                eventually(
                        () ->
                                assertThat(client.locks().list())
                                        .map(LockInfo::lock)
                                        .noneMatch(lock -> lock.endsWith(leader)));
            }
            eventually(() -> assertThat(client.locks().list()).isEmpty());
        } finally {
            running.forEach(deployer::undeploy);
            deployer.undeploy("mpreg");
        }
        assertThat(leader("leader")).isEmpty();
    }

    /** Returns the application that leads, after checking that no two ever did at once. */
    private static String leader(String kind) throws IOException {
        String leader = "";
        for (List<String> line : noted(kind)) {
            if (line.get(0).equals("begin")) {
                assertThat(leader).as("the leader before %s in %s", line, noted(kind)).isEmpty();
                leader = line.get(1);
            } else if (line.get(1).equals(leader)) {
                leader = "";
            }
        }
        return leader;
    }

    /** Returns the further words of the diary's lines that begin with a word. */
    private static List<List<String>> noted(String kind) throws IOException {
        return Files.readAllLines(DIARY).stream()
                .map(line -> List.of(line.split(" ")))
                .filter(words -> words.get(0).equals(kind))
                .map(words -> words.subList(1, words.size()))
                .toList();
    }

    private static RemoteMpregClient connect() {
        return MpregClients.connect(RemoteOptions.to(Node.webSocket()));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(assertion);
    }
}
