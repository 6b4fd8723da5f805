package io.mpreg.adapters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.adapters.app.Rules;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.bench.WebArchive;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.QuickStart;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.bench.server.TestUsers;
import io.mpreg.client.RemoteMpregClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applications of Jakarta Messaging and of Reactive Messaging on a secured server of each kind,
 * with the shipped configuration of the resource adapter and the output of {@code mpreg jms
 * configure}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@Timeout(300)
class AdapterIT {

    private static final String PACKAGE = "io/mpreg/adapters/app/";
    private static final int REDEPLOYMENTS = Integer.getInteger("redeployments", 2);

    private final Servers servers = new Servers(Path.of("../..").toAbsolutePath().normalize());
    private final Map<Product, AdapterServer> all = new EnumMap<>(Product.class);

    @BeforeAll
    @Timeout(400)
    void start(@TempDir Path folder) throws Exception {
        List<Path> applications =
                List.of(
                        pack(folder.resolve("rules.war")),
                        ChannelsArchive.pack(folder),
                        LoadArchive.pack(folder),
                        new WebArchive()
                                .type(FailsOnce.class.getName())
                                .text(
                                        "classes/META-INF/microprofile-config.properties",
                                        "\uFEFFmpreg.client.compatibility=0.3")
                                .writeTo(folder.resolve("older.war")));
        for (Product product : Product.values()) {
            AdapterServer server = new AdapterServer(servers, product, folder);
            all.put(product, server);
            server.install(applications);
            servers.configure(server.spec, factories(server.spec, folder));
        }
        List<NodeSpec> specs = all.values().stream().map(server -> server.spec).toList();
        for (RunningNode node : servers.run(specs, spec -> QuickStart.brief())) {
            all.get(node.spec().product()).started(node);
        }
    }

    @AfterAll
    void stop() throws Exception {
        for (AdapterServer server : all.values()) {
            server.close();
        }
    }

    private static Path pack(Path war) throws Exception {
        Path classes = Path.of(Rules.class.getResource("Rules.class").toURI()).getParent();
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(war));
                Stream<Path> files = Files.list(classes)) {
            for (Path file : files.toList()) {
                zip.putNextEntry(new ZipEntry("WEB-INF/classes/" + PACKAGE + file.getFileName()));
                Files.copy(file, zip);
            }
        }
        return war;
    }

    /**
     * Writes further factories, and gives the generated one a URL and the server's login. WildFly
     * also looks for a redeployment more often.
     */
    private static Path factories(NodeSpec spec, Path folder) throws IOException {
        boolean liberty = spec.product() == Product.LIBERTY;
        String text =
                liberty
                        ? """
                        <server>
                          <jmsConnectionFactory jndiName="jms/remote">
                            <properties.mpreg-jms url="%1$s" userName="%2$s" password="%3$s"/>
                          </jmsConnectionFactory>
                          <jmsConnectionFactory jndiName="jms/immediate">
                            <properties.mpreg-jms transactional="false" localTransactions="true"/>
                          </jmsConnectionFactory>
                          <authData id="login" user="%2$s" password="%3$s"/>
                          <jmsConnectionFactory id="mpreg-jms.jms_2fmanaged" containerAuthDataRef="login" recoveryAuthDataRef="login">
                            <properties.mpreg-jms url="%1$s"/>
                          </jmsConnectionFactory>
                          <jmsQueueConnectionFactory jndiName="jms/queues">
                            <properties.mpreg-jms/>
                          </jmsQueueConnectionFactory>
                          <jmsTopicConnectionFactory jndiName="jms/topics">
                            <properties.mpreg-jms/>
                          </jmsTopicConnectionFactory>
                        </server>
                        """
                        : """
                        embed-server --server-config=standalone-mpreg.xml --std-out=discard
                        /subsystem=elytron/authentication-configuration=login:add(authentication-name=%2$s,credential-reference={clear-text=%3$s})
                        /subsystem=elytron/authentication-context=login:add(match-rules=[{authentication-configuration=login}])
                        /subsystem=deployment-scanner/scanner=default:write-attribute(name=scan-interval,value=500)
                        cd /subsystem=resource-adapters/resource-adapter=mpreg-jms
                        ./connection-definitions=remote:add(class-name=%4$s,jndi-name=java:/jms/remote,recovery-username=%2$s,recovery-password=%3$s)
                        ./connection-definitions=remote/config-properties=url:add(value="%1$s")
                        ./connection-definitions=remote/config-properties=userName:add(value=%2$s)
                        ./connection-definitions=remote/config-properties=password:add(value=%3$s)
                        ./connection-definitions=immediate:add(class-name=%4$s,jndi-name=java:/jms/immediate,no-recovery=true)
                        ./connection-definitions=immediate/config-properties=transactional:add(value=false)
                        ./connection-definitions=immediate/config-properties=localTransactions:add(value=true)
                        batch
                        ./connection-definitions=_2fjms_2fmanaged:write-attribute(name=elytron-enabled,value=true)
                        ./connection-definitions=_2fjms_2fmanaged:write-attribute(name=authentication-context,value=login)
                        ./connection-definitions=_2fjms_2fmanaged:write-attribute(name=no-recovery,value=true)
                        run-batch
                        ./connection-definitions=_2fjms_2fmanaged/config-properties=url:add(value="%1$s")
                        ./connection-definitions=queues:add(class-name=io.mpreg.jms.adapter.MpregManagedQueueConnectionFactory,jndi-name=java:/jms/queues)
                        ./connection-definitions=topics:add(class-name=io.mpreg.jms.adapter.MpregManagedTopicConnectionFactory,jndi-name=java:/jms/topics)
                        stop-embedded-server
                        """;
        return Files.writeString(
                folder.resolve(liberty ? "factories.xml" : "factories.cli"),
                text.formatted(
                        spec.webSocket(),
                        TestUsers.ADMIN,
                        TestUsers.PASSWORD,
                        "io.mpreg.jms.adapter.MpregManagedConnectionFactory"));
    }

    private String run(Product product, String step) throws IOException {
        return run(product, "rules", step);
    }

    private String run(Product product, String application, String step) throws IOException {
        try (InputStream in =
                URI.create(all.get(product).spec.http() + "/" + application + "/steps?name=" + step)
                        .toURL()
                        .openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private RemoteMpregClient connect(Product product) {
        return all.get(product).connect(TestUsers.ADMIN);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    sendAtTheStart               | [started]
                    sendsFollowTheTransaction    | false [1, 2, 3]
                    receiptsFollowTheTransaction | [a] [a] []
                    sendAfterTheTimeout          | []
                    sendAfterSuccess             | [within, after success]
                    factoryWithoutTransactions   | [at once]
                    loginOfTheServer             | [logged in]
                    factoriesOfOneDomain         | [by queue] by topic
                    localTransaction             | [committed]
                    requestAndReply              | hello 1
                    beanRollsBack                | [roll back once 2*]
                    beanWithTwoBranches          | [two phases 2*, two phases remote]
                    beanWithoutTransaction       | [attempt 1, attempt 2]
                    beansRunAtOnce               | [meet 1, meet 1, meet 1, meet 1]
                    groupKeepsItsOrder           | [a 1, roll back once 2*, b 1, c 1, d 1]
                    subscriptions                | [high, low, urgent high]
                    objectOfTheApplication       | [Parcel[weight=7]]
                    objectThatTheFilterRefuses   | MessageFormatException MPREG-2002
                    wrongSelector                | InvalidSelectorRuntimeException MPREG-1422
                    unusualNames                 | [arrives] InvalidDestinationRuntimeException MPREG-1400
                    deniedQueue                  | JMSSecurityRuntimeException MPREG-1403
                    logins                       | JMSSecurityException MPREG-1401, JMSSecurityException MPREG-1401
                    """)
    void bothServersGiveTheSameResult(String step, String expected) throws IOException {
        Map<Product, String> results = new EnumMap<>(Product.class);
        for (Product product : Product.values()) {
            results.put(product, run(product, step));
        }
        assertThat(results).isEqualTo(Map.of(Product.LIBERTY, expected, Product.WILDFLY, expected));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    start   | [started]
                    orders  | [Invoice[order=1, total=5], Invoice[order=3, total=15], Invoice[order=2, total=10]]
                    bytes   | [[0, -1]]
                    stream  | [[a, b]]
                    denied  | [MPREG-1403, MPREG-1403]
                    """)
    void channelsGiveTheSameResultOnBothServers(String step, String expected) throws IOException {
        for (Product product : Product.values()) {
            assertThat(run(product, "channels", step)).as(product.label()).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aChannelHasTheHeadersOfAnotherClient(Product product) throws IOException {
        try (RemoteMpregClient client = connect(product)) {
            client.queues().send("notes", QueueMessage.of("text").header("region", "eu"));
        }

        assertThat(run(product, "channels", "notes")).isEqualTo("[text eu]");
    }

    @ParameterizedTest
    @EnumSource
    void aContextOfAnEarlierRequestJoinsTheTransaction(Product product) throws IOException {
        assertThat(run(product, "keepAContext")).isEqualTo("[at once]");
        assertThat(run(product, "useTheKeptContext")).isEqualTo("[committed]");
    }

    @ParameterizedTest
    @EnumSource
    void aSubscriptionWithoutANameIsCalledAfterItsBean(Product product) throws Exception {
        run(product, "subscriptions");
        try (RemoteMpregClient client = connect(product)) {
            assertThat(client.queues().list())
                    .filteredOn(name -> name.startsWith("jms.durable.Archivist%2Frules"))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBeanThatKeepsFailingLeavesADeadLetterAndNoOutput(Product product) throws Exception {
        String replies = run(product, "beanThrows");
        try (RemoteMpregClient client = connect(product)) {
            while (client.queues().deadLetters("work", 1).isEmpty()) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
            assertThat(client.queues().info(replies).orElseThrow().stats().sent()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBeanHasTheEditionOfItsApplication(Product product) {
        QueueClient queues = all.get(product).client().queues();
        await().atMost(Cell.PATIENCE).until(() -> queues.info("older").isPresent());
        queues.configure(QueueSpec.builder("older").backoff(Duration.ofMinutes(30)).build());

        queues.send("older", "comes again at once");

        await().atMost(Cell.PATIENCE)
                .until(() -> queues.info("older").orElseThrow().stats().acknowledged() == 1);
    }

    @ParameterizedTest
    @EnumSource
    void receiversWaitForTheObserversOfAllModules(Product product) {
        List<String> reports = new CopyOnWriteArrayList<>();
        try (RemoteMpregClient client = connect(product)) {
            client.queues().create(QueueSpec.named("modules.report"));
            client.queues()
                    .consume(
                            "modules.report",
                            String.class,
                            delivery -> {
                                reports.add(delivery.body());
                                var unused = delivery.ack();
                            });
            await().atMost(Cell.PATIENCE).until(() -> Set.copyOf(reports).size() >= 6);
        }
        assertThat(reports)
                .containsOnly(
                        "ear consumer after 2 as acme",
                        "ear bean after 2 as null",
                        "war consumer after 2 as acme",
                        "war bean after 2 as null",
                        "ear subscriber after 2 as null",
                        "war subscriber after 2 as null");
    }

    @ParameterizedTest
    @EnumSource
    void theDeploymentNamesTheClassesThatGetNoCarriedValues(Product product) throws IOException {
        String log = Files.readString(all.get(product).node().spec().log());

        assertThat(
                        Pattern.compile("([\\w.$]+ uses [\\w ]+), which neither")
                                .matcher(log)
                                .results()
                                .map(found -> found.group(1).replace("io.mpreg.adapters.", "")))
                .containsOnly(
                        "modules.StockListener uses Jakarta Messaging",
                        "modules.StockSubscriber uses Jakarta Messaging",
                        "channels.Shop uses channels");
    }

    @ParameterizedTest
    @EnumSource
    void aChannelThatLeavesItsTransactionOpenFailsEachTry(Product product) {
        QueueClient queues = all.get(product).client().queues();
        await().atMost(Cell.PATIENCE).until(() -> queues.info("careless").isPresent());
        queues.configure(
                QueueSpec.builder("careless").maxRetries(1).backoff(Duration.ofMillis(10)).build());
        List.of("a", "b").forEach(text -> queues.send("careless", text));

        await().atMost(Cell.PATIENCE)
                .untilAsserted(
                        () ->
                                assertThat(queues.deadLetters("careless", 9))
                                        .hasSize(2)
                                        .allMatch(
                                                letter ->
                                                        letter.toString()
                                                                .contains(
                                                                        "left its transaction open")));
    }

    static Stream<Product> redeployments() {
        return Stream.of(Product.values())
                .flatMap(product -> Collections.nCopies(REDEPLOYMENTS, product).stream());
    }

    @ParameterizedTest
    @MethodSource("redeployments")
    @Order(Integer.MAX_VALUE)
    void beansGoOnAfterARedeploymentOfTheNode(Product product) throws Exception {
        run(product, "load", "start");
        try {
            assertThat(run(product, "load", "faults")).as("faults before").isEqualTo("{}");
            all.get(product).redeployNode();
            assertThat(run(product, "load", "faults")).as("faults after").isEqualTo("{}");
        } finally {
            run(product, "load", "stop");
        }
        assertThat(run(product, "beanRollsBack")).isEqualTo("[roll back once 2*]");
        assertThat(run(product, "subscriptions")).isEqualTo("[high, low, urgent high]");
        assertThat(run(product, "channels", "orders")).contains("order=2");
    }

    @Nested
    @Order(1)
    class ApplicationCode extends ApplicationCodeTable {
        @Override
        Collection<AdapterServer> servers() {
            return all.values();
        }
    }

    @Nested
    @Order(2)
    class Stop {
        @Test
        void beansDoNotKeepTheNodeFromNoticingThatLibertyStops() throws Exception {
            RunningNode node = all.get(Product.LIBERTY).node();
            try (RemoteMpregClient client = connect(Product.LIBERTY)) {
                assertThat(client.queues().list()).contains("work");
                node.stop();
            }
            // Liberty reports that it has given up waiting for the connections.
            assertThat(Files.readString(node.spec().log()))
                    .contains("CWWKE0036I")
                    .doesNotContain("CWWKE1102W");
        }
    }
}
