package io.mpreg.it.contract.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.it.contract.Artefacts;
import io.mpreg.it.probe.depot.Depot;
import io.mpreg.it.probe.depot.DepotServlet;
import io.mpreg.it.probe.depot.Parcel;
import io.mpreg.it.probe.transactions.Script;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The archives of the transaction tests. Each application defines its data source. */
final class Deployments {

    private static final String DATA_SOURCE = "java:app/jdbc/test";

    static final String JOIN = "mpreg.client.transactions=JOIN";
    static final String OUTBOX = "mpreg.client.outbox=" + DATA_SOURCE;

    private static final String OPTIONS =
            "mpreg.client.durable-transactions=true\nmpreg.client.cancel-joins=true\nmpreg.client.strict-entities=true";
    static final String CONFIGURATION = "META-INF/microprofile-config.properties";
    private static final String PERSISTENCE = "META-INF/persistence.xml";
    private static final String UNIT =
            """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="probe">
                <jta-data-source>%s</jta-data-source>
              </persistence-unit>
            </persistence>
            """
                    .formatted(DATA_SOURCE);

    private Deployments() {}

    /** Tells the server by the name of its log, which is known before it starts. */
    static boolean isLiberty() {
        return System.getProperty("mpreg.test.log").endsWith("messages.log");
    }

    /** Returns the probe with the server's API classes. */
    static WebArchive shared(String name, TestDatabase database, String... configuration) {
        return probe(name, database, configuration)
                .addAsWebInfResource(
                        new StringAsset(Artefacts.WITH_MODULE), "jboss-deployment-structure.xml");
    }

    /** Returns the probe with its own copy of the API. */
    static WebArchive bundled(String name, TestDatabase database, String... configuration) {
        return probe(name, database, configuration)
                .addAsLibrary(Artefacts.built("mpreg.test.api"), "mpreg-api.jar");
    }

    /** Returns the order desk as it was built, except for the name of its data source. */
    static WebArchive orderDesk(TestDatabase database) throws IOException {
        WebArchive war =
                ShrinkWrap.createFromZipFile(
                        WebArchive.class, Artefacts.built("mpreg.test.orders"));
        for (String file : List.of(CONFIGURATION, PERSISTENCE)) {
            try (InputStream in = war.delete("WEB-INF/classes/" + file).getAsset().openStream()) {
                String text = new String(in.readAllBytes(), UTF_8);
                war.addAsResource(
                        new StringAsset(text.replace("jdbc/order-desk", DATA_SOURCE)), file);
            }
        }
        return withDataSource(war, database, "");
    }

    /** Returns the manual's locked sample, with JPA's defaults and MySQL's isolation level. */
    static WebArchive depot(String name, TestDatabase database) {
        return withDataSource(
                        ShrinkWrap.create(WebArchive.class, name + ".war"),
                        database,
                        "<isolation-level>TRANSACTION_REPEATABLE_READ</isolation-level>")
                .addClasses(Depot.class, Parcel.class, DepotServlet.class)
                .addAsResource(new StringAsset(UNIT), PERSISTENCE)
                .addAsWebInfResource(
                        new StringAsset(Artefacts.WITH_MODULE), "jboss-deployment-structure.xml");
    }

    private static WebArchive probe(String name, TestDatabase database, String... configuration) {
        return withDataSource(ShrinkWrap.create(WebArchive.class, name + ".war"), database, "")
                .addPackage(Script.class.getPackage())
                .addAsResource(new StringAsset(UNIT), PERSISTENCE)
                .addAsResource(
                        new StringAsset(OPTIONS + "\n" + String.join("\n", configuration)),
                        CONFIGURATION);
    }

    /** Gives an archive a second data source, {@code java:app/jdbc/second}. */
    static WebArchive withSecondDataSource(WebArchive war, TestDatabase database) {
        war.delete("WEB-INF/web.xml");
        return withDescriptor(
                war,
                dataSource(DATA_SOURCE, database, "")
                        + dataSource("java:app/jdbc/second", database, ""));
    }

    static WebArchive withDataSource(WebArchive war, TestDatabase database, String more) {
        return withDescriptor(war, dataSource(DATA_SOURCE, database, more));
    }

    private static WebArchive withDescriptor(WebArchive war, String content) {
        return war.setWebXML(
                new StringAsset(
                        "<web-app xmlns=\"https://jakarta.ee/xml/ns/jakartaee\" version=\"6.0\">"
                                + content
                                + "</web-app>"));
    }

    private static String dataSource(String name, TestDatabase database, String more) {
        return """
                <data-source>
                  <name>%s</name>
                  <class-name>%s</class-name>
                  <url>%s</url>
                  <user>%s</user>
                  <password>%s</password>
                  %s
                </data-source>
                """
                .formatted(
                        name,
                        database.dataSource().getName(),
                        database.url(),
                        database.user(),
                        TestDatabase.PASSWORD,
                        more);
    }
}
