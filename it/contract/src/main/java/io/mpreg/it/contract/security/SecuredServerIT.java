package io.mpreg.it.contract.security;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.it.contract.Node;
import io.mpreg.it.contract.Protocol;
import io.mpreg.it.contract.RunsOn;
import io.mpreg.it.contract.SharedNode;
import io.mpreg.it.contract.TestKeys;
import io.mpreg.it.probe.security.NeighbourEjb;
import io.mpreg.it.probe.security.NeighbourServlet;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A server with the shipped security configuration: its other applications, the causes of refusals,
 * expiring tokens and pages of other origins.
 */
@ExtendWith(ArquillianExtension.class)
@RunsOn(SharedNode.SECURED)
@Order(1) // It reads refusals in the log, and a node logs only so many in a second.
public class SecuredServerIT {
    private static final String SHOP = SharedNode.LISTED_ORIGIN;
    private static final String TICKET = "/mpreg/api/ticket";
    private static final String AUTHORIZATION = "Authorization";
    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
    private static final String FORM_LOGIN =
            """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <security-constraint>
                <web-resource-collection>
                  <web-resource-name>page</web-resource-name><url-pattern>/page</url-pattern>
                </web-resource-collection>
                <auth-constraint><role-name>mpreg-admin</role-name></auth-constraint>
              </security-constraint>
              <login-config>
                <auth-method>FORM</auth-method>
                <form-login-config>
                  <form-login-page>/login.html</form-login-page>
                  <form-error-page>/login.html</form-error-page>
                </form-login-config>
              </login-config>
              <security-role><role-name>mpreg-admin</role-name></security-role>
            </web-app>
            """;

    private final HttpClient http = HttpClient.newHttpClient();

    @Deployment(name = "plain", order = 2, testable = false)
    public static WebArchive plain() {
        return neighbour("plain.war");
    }

    @Deployment(name = "form", order = 3, testable = false)
    public static WebArchive form() {
        return neighbour("form.war")
                .setWebXML(new StringAsset(FORM_LOGIN))
                .addAsWebResource(new StringAsset("the form"), "login.html");
    }

    private static WebArchive neighbour(String name) {
        return ShrinkWrap.create(WebArchive.class, name)
                .addClasses(NeighbourEjb.class, NeighbourServlet.class);
    }

    @Test
    void aPlainApplicationWithAnEjbWorksWhateverTokenItIsSent() throws Exception {
        assertThat(Node.get("/plain/page")).startsWith("hello");
        assertThat(
                        Users.send(
                                        http,
                                        "GET",
                                        Node.http() + "/plain/page",
                                        AUTHORIZATION,
                                        "Bearer its-own")
                                .body())
                .startsWith("hello");
    }

    @Test
    void anApplicationKeepsItsFormLoginAndIgnoresCredentialsForTheNode() throws Exception {
        HttpClient browser =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(TestKeys.showing("ann"))
                        .cookieHandler(new CookieManager())
                        .followRedirects(HttpClient.Redirect.NORMAL)
                        .build();
        String page = Node.https() + "/form/page";
        assertThat(
                        Users.send(
                                        browser,
                                        "GET",
                                        page,
                                        AUTHORIZATION,
                                        Users.bearer("ann", 600, "mpreg-admin"))
                                .body())
                .isEqualTo("the form");
        assertThat(Users.send(browser, "GET", page).body()).isEqualTo("the form");
        HttpRequest login =
                HttpRequest.newBuilder(URI.create(Node.https() + "/form/j_security_check"))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        "j_username=ann&j_password=ann-secret"))
                        .build();
        assertThat(browser.send(login, HttpResponse.BodyHandlers.ofString()).body())
                .isEqualTo("hello ann");
    }

    @Test
    void theCauseOfARefusalReachesTheClientAndTheLog() throws Exception {
        RemoteOptions plain = RemoteOptions.to(Node.webSocket());
        assertRefused(
                plain.bearer(TestKeys.tokenOf("tom", List.of(), OptionalLong.empty())),
                "the token has no claim exp");
        assertRefused(plain.credentials(() -> Users.bearer("tom", -5)), "the token expired at");
        assertRefused(plain.credentials(() -> "Basic !!!"), "the password is wrong");
        assertRefused(plain.basic("ann", "wrong"), "the password is wrong");
        assertRefused(plain.bearer("nothing"), "the token is not accepted");
        assertRefused(plain, "has no password");
        assertRefused(RemoteOptions.to(Node.webSocket() + "?ticket=used"), "the ticket is unknown");
        assertRefused(
                RemoteOptions.to(Node.secureWebSocket()).tls(TestKeys.showing("mallory")),
                "belongs to no user");
        try (Protocol page =
                Protocol.connect(
                        "mpreg.v1.json",
                        "",
                        Map.of(
                                AUTHORIZATION,
                                Users.basic("ann"),
                                "Origin",
                                "http://refused.example"))) {
            assertThat(page.closeCode()).isEqualTo(1008);
            assertLogged("origin 'http://refused.example' may not connect");
        }
    }

    private static RemoteOptions byTicket() throws Exception {
        return RemoteOptions.to(Node.secureWebSocket() + "?transport=tcp").tls(TestKeys.trusting());
    }

    @Test
    void theContainerDecidesWhoComesInByTcp() throws Exception {
        RemoteOptions direct = RemoteOptions.to("tls://" + Node.tcpAddress());
        assertOnTcp(direct.tls(TestKeys.showing("ann")), "ann[mpreg-admin]");
        assertOnTcp(byTicket().tls(TestKeys.showing("ann")), "ann[mpreg-admin]");
        assertOnTcp(byTicket().basic("cleo", "cleo-secret"), "cleo[clerk]");
        assertOnTcp(byTicket().credentials(() -> Users.bearer("tom", 600, "hr")), "tom[hr]");
        assertRefused(byTicket().basic("ann", "wrong"), "the password is wrong");
        assertRefused(direct.tls(TestKeys.trusting()), "show a trusted client certificate");
        assertRefused(direct.tls(TestKeys.showing("mallory")), "belongs to no user");
    }

    private static void assertOnTcp(RemoteOptions options, String identity) throws Exception {
        String name = "who" + UUID.randomUUID();
        try (RemoteMpregClient client = MpregClients.connect(options.application(name));
                Protocol admin = Users.session(Users.basic("ann"))) {
            client.rpc()
                    .register(
                            FunctionSpec.named(name),
                            call -> call.principal().orElse("") + call.roles());
            assertThat(client.rpc().call(name).as(String.class)).isEqualTo(identity);
            assertThat((List<?>) admin.ok("session.list", Map.of()).get("sessions"))
                    .anySatisfy(
                            session ->
                                    assertThat(session.toString())
                                            .contains(name, "client=tls 127.0.0.1:"));
        }
    }

    private static void assertRefused(RemoteOptions options, String cause) {
        try (RemoteMpregClient client = MpregClients.connect(options)) {
            assertThatThrownBy(client::node)
                    .isInstanceOf(MpregAccessException.class)
                    .hasMessageContaining(cause);
        }
        assertLogged(cause);
    }

    private static void assertLogged(String text) {
        await(text)
                .until(
                        () ->
                                Files.readString(Path.of(System.getProperty("mpreg.test.log")))
                                        .contains(text));
    }

    @Test
    void sessionsEndWithTheirTokenAndClientsReturnWithAFreshOne() throws Exception {
        Users.session(Users.bearer("tom", 600)).close(); // the server's first token is slow
        String brief = Users.bearer("tom", 6);
        AtomicReference<String> token = new AtomicReference<>(brief);
        String ticket =
                Fields.of(
                                Json.parse(
                                        Users.send(
                                                        http,
                                                        "POST",
                                                        Node.http() + TICKET,
                                                        AUTHORIZATION,
                                                        brief)
                                                .body()
                                                .getBytes(StandardCharsets.UTF_8)))
                        .text("ticket");
        try (RemoteMpregClient client = Users.client(() -> requireNonNull(token.get()));
                RemoteMpregClient onTcp =
                        MpregClients.connect(
                                byTicket().credentials(() -> requireNonNull(token.get())));
                Protocol direct = Users.session(brief);
                Protocol page =
                        Protocol.connect(
                                "mpreg.v1.json", "?ticket=" + ticket, Map.of("Origin", SHOP))) {
            client.rpc().register(FunctionSpec.named("own.roles"), call -> call.roles().toString());
            assertThat(onTcp.rpc().call("own.roles").as(String.class)).isEqualTo("[]");
            token.set(Users.bearer("tom", 600, "renewed"));
            for (Protocol session : List.of(direct, page)) {
                assertThat(session.closeCode()).isEqualTo(1008);
                assertThat(session.closeReason()).contains("the token has expired");
            }
            for (RemoteMpregClient caller : List.of(client, onTcp)) {
                await().atMost(Duration.ofSeconds(30))
                        .ignoreExceptions()
                        .until(
                                () ->
                                        "[renewed]"
                                                .equals(
                                                        caller.rpc()
                                                                .call("own.roles")
                                                                .as(String.class)));
            }
        }
    }

    @Test
    void pagesOfListedOriginsGetTheClientAndATicket() throws Exception {
        assertThat(
                        Users.send(http, "GET", Node.http() + "/mpreg/mpreg.js", "Origin", SHOP)
                                .headers()
                                .firstValue(ALLOW_ORIGIN))
                .contains("*");
        assertThat(Users.send(http, "OPTIONS", Node.http() + TICKET, "Origin", SHOP).statusCode())
                .isEqualTo(204);
        for (String user : List.of("bob", "unknown")) {
            assertThat(
                            Users.send(
                                            http,
                                            "POST",
                                            Node.http() + TICKET,
                                            "Origin",
                                            SHOP,
                                            AUTHORIZATION,
                                            Users.basic(user))
                                    .headers()
                                    .firstValue(ALLOW_ORIGIN))
                    .contains(SHOP);
        }
        assertThat(
                        Users.send(
                                        http,
                                        "POST",
                                        Node.http() + TICKET,
                                        "Origin",
                                        SHOP + ".other",
                                        AUTHORIZATION,
                                        Users.basic("bob"))
                                .headers()
                                .firstValue(ALLOW_ORIGIN))
                .isEmpty();
        assertThat(Node.get("/mpreg/access")).contains("MPREG-1401");
        assertThat(Node.get("/mpreg/serving")).isEqualTo("serving\n");
        assertThat(
                        Users.send(
                                        http,
                                        "GET",
                                        Node.http() + "/mpreg/access",
                                        "Origin",
                                        SHOP + ".other")
                                .body())
                .contains("MPREG-1403");
    }
}
