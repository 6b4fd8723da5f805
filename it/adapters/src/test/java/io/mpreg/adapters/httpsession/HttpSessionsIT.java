package io.mpreg.adapters.httpsession;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.bench.Await;
import io.mpreg.bench.WebArchive;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.QuickStart;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A plain servlet application on two Open Liberty servers with the shipped drop-in for sessions.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(300)
class HttpSessionsIT {
    private final Servers servers = new Servers(Path.of("../..").toAbsolutePath().normalize());
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<RunningNode> nodes = new ArrayList<>();

    /** A user whose session expires while the other tests run, in an application of its own. */
    private final Visitor idle = new Visitor("kiosk");

    /** A user with the cookie of its first answer, which it keeps after the session has ended. */
    private final class Visitor {
        private final String application;
        private String cookie = "";

        Visitor(String application) {
            this.application = application;
        }

        String ask(int node, String step) throws IOException, InterruptedException {
            HttpResponse<String> response = get(node, application + "/" + step, cookie);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            if (cookie.isEmpty()) {
                cookie =
                        response.headers().firstValue("Set-Cookie").orElseThrow().split(";", -1)[0];
            }
            return response.body();
        }

        /** Returns the session's id, which stands between a counter and the server's id. */
        String id() {
            return cookie.substring("JSESSIONID=0000".length(), cookie.indexOf(':'));
        }
    }

    @BeforeAll
    @Timeout(400)
    void start(@TempDir Path folder) throws Exception {
        WebArchive war =
                new WebArchive().type(ShopServlet.class.getName()).type(Basket.class.getName());
        List<Path> wars =
                List.of(
                        war.writeTo(folder.resolve("shop.war")),
                        war.writeTo(folder.resolve("kiosk.war")));
        Path reaper =
                Files.writeString(
                        folder.resolve("reaper.xml"),
                        "<server><httpSession reaperPollInterval='30' delayInvalidationAlarmDuringServerStartup='30'/></server>");
        List<NodeSpec> specs =
                ClusterSpecs.of(
                        servers,
                        "sessions",
                        "liberty",
                        2,
                        Integer.getInteger("port", 9820),
                        Map.of("mpreg.node.memory", "20MiB"),
                        Set.of(Application.MPREG));
        for (NodeSpec spec : specs) {
            servers.install(
                    spec,
                    new ServerSetup(Optional.empty(), wars, ServerSetup.Profile.LEAN)
                            .withSessions(true));
            servers.configure(spec, reaper);
        }
        nodes.addAll(servers.run(specs, spec -> QuickStart.brief()));
        NodeProbe.awaitCluster(specs);
        assertThat(idle.ask(0, "glance")).isEqualTo("1 10");
    }

    @AfterAll
    void stop() throws Exception {
        for (RunningNode node : nodes) {
            servers.kill(node);
            servers.stop(node);
        }
    }

    private HttpResponse<String> get(int node, String path, String cookie)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(nodes.get(node).spec().http() + "/" + path));
        if (!cookie.isEmpty()) {
            request.header("Cookie", cookie);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private RemoteMpregClient connect(int node) {
        return MpregClients.connect(RemoteOptions.to(nodes.get(node).spec().webSocket()));
    }

    /** Returns the region with the attributes of an application, as the console lists it. */
    private CacheClient attributes(RemoteMpregClient client, String application) throws Exception {
        String regions = get(0, "mpreg/api/v1/regions", "").body();
        Matcher name = Pattern.compile("[^\"]+\\.attr\\.[^\"]+" + application).matcher(regions);
        assertThat(name.find()).as(regions).isTrue();
        return client.cache(name.group());
    }

    private void kill(int node) throws Exception {
        servers.kill(nodes.get(node));
        servers.stop(nodes.get(node));
    }

    @Test
    @Order(1)
    void requestsAlternateBetweenTheServers() throws Exception {
        Visitor plain = new Visitor("shop");
        for (int visit = 1; visit <= 30; visit++) {
            assertThat(plain.ask(visit % 2, "visit")).isEqualTo(visit + " " + 10 * visit);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "visit",
                "length",
                "close",
                "flush",
                "page",
                "stream",
                "forward",
                "async",
                "redirect"
            })
    @Order(1)
    void aSlowWriteEndsBeforeTheResponse(String end) throws Exception {
        Visitor visitor = new Visitor("shop");
        visitor.ask(0, "visit");
        assertThat(get(0, "shop/" + end + "?slow", visitor.cookie).statusCode()).isIn(200, 302);
        assertThat(visitor.ask(1, "visit")).isEqualTo("3 30");
    }

    @ParameterizedTest
    @ValueSource(strings = {"flush", "page"})
    @Order(1)
    void aChangeAfterAnEarlyWriteIsStored(String end) throws Exception {
        Visitor visitor = new Visitor("shop");
        visitor.ask(0, "visit");

        visitor.ask(0, end + "?late");

        assertThat(visitor.ask(1, "items")).isEqualTo("21");
    }

    @Test
    @Order(2)
    void anInvalidationReachesBothServers() throws Exception {
        Visitor visitor = new Visitor("shop");
        visitor.ask(0, "visit");
        visitor.ask(1, "visit");
        assertThat(visitor.ask(0, "leave")).isEqualTo("3 30");
        assertThat(visitor.ask(1, "visit")).isEqualTo("1 10");
        assertThat(visitor.ask(0, "visit")).isEqualTo("1 10");
    }

    @Test
    @Order(3)
    void aRemoteClientCanNeitherReadNorForgeASession() throws Exception {
        Visitor visitor = new Visitor("shop");
        visitor.ask(0, "visit");
        String key = visitor.id() + ".basket";
        try (RemoteMpregClient client = connect(1)) {
            CacheClient region = attributes(client, "shop");
            assertThat(region.stats().size()).isPositive();
            assertThat(
                            List.<Runnable>of(
                                    () -> region.get(key),
                                    () -> region.scan("#", 10, Optional.empty()),
                                    () -> region.put(key, new byte[] {1}),
                                    region::clear,
                                    region::removeRegion))
                    .allSatisfy(
                            use ->
                                    assertThatThrownBy(use::run)
                                            .isInstanceOf(MpregAccessException.class));
            String address = "mpreg/api/v1/regions/" + region.region().replace("%", "%25");
            assertThat(get(1, address, "").body()).contains("NO_EVICTION", "\"guarded\":true");
            assertThat(get(1, address + "/entries", "").statusCode()).isEqualTo(403);
        }
        assertThat(get(1, "mpreg/", visitor.cookie).statusCode()).isEqualTo(200);
        assertThat(visitor.ask(1, "visit")).isEqualTo("2 20");
    }

    @Test
    @Order(4)
    void aSessionSurvivesTheKillOfEitherServerAndAnIdleOneExpiresOnBoth() throws Exception {
        Visitor active = new Visitor("shop");
        Visitor quiet = new Visitor("shop");
        quiet.ask(0, "visit");
        active.ask(0, "visit");
        kill(0);
        assertThat(active.ask(1, "visit")).isEqualTo("2 20");

        nodes.set(0, servers.run(nodes.get(0).spec(), QuickStart.brief()));
        assertThat(active.ask(0, "visit")).isEqualTo("3 30");
        assertIdleSessionExpires();
        assertThat(active.ask(1, "visit")).isEqualTo("4 40");
        kill(1);
        assertThat(active.ask(0, "visit")).isEqualTo("5 50");
        assertThat(quiet.ask(0, "visit")).isEqualTo("2 20");
    }

    private void assertIdleSessionExpires() throws Exception {
        for (int node = 0; node < 2; node++) {
            try (RemoteMpregClient client = connect(node)) {
                CacheClient region = attributes(client, "kiosk");
                Await.until(() -> "the end of the idle session", () -> region.stats().size() == 0);
            }
        }
        assertThat(idle.ask(1, "visit")).isEqualTo("1 10");
        assertThat(idle.ask(0, "visit")).isEqualTo("1 10");
    }

    @Test
    @Order(5)
    void theServersHaveLoggedNoError() throws Exception {
        for (RunningNode node : nodes) {
            assertThat(Files.readAllLines(node.spec().log()))
                    .filteredOn(line -> line.startsWith("[ERROR"))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "visit",
                "length",
                "close",
                "flush",
                "page",
                "stream",
                "forward",
                "async",
                "redirect"
            })
    @Order(6)
    void aChangeThatTheNodeRefusesFailsItsRequest(String end) throws Exception {
        Visitor visitor = new Visitor("shop");
        visitor.ask(0, "visit");
        HttpResponse<String> refused = get(0, "shop/" + end + "?huge", visitor.cookie);
        assertThat(refused.statusCode()).isEqualTo(500);
        assertThat(refused.body()).doesNotContain("2 20");
        assertThat(new Visitor("shop").ask(0, "visit")).isEqualTo("1 10");
    }

    @Test
    @Order(6)
    void theAttributesOfARefusedWriteStayBound() throws Exception {
        Visitor visitor = new Visitor("shop");
        visitor.ask(0, "visit");
        assertThat(get(0, "shop/visit?huge", visitor.cookie).statusCode()).isEqualTo(500);

        assertThat(visitor.ask(0, "visit?small")).isEqualTo("3 30");
    }

    @Test
    @Order(7)
    void aChangeThatIsNotWrittenIsNotAnswered() throws Exception {
        Visitor visitor = new Visitor("shop");
        visitor.ask(0, "visit");
        assertThatIOException().isThrownBy(() -> visitor.ask(0, "crash"));
    }
}
