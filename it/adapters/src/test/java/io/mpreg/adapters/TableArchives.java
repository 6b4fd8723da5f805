package io.mpreg.adapters;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.mpreg.adapters.modules.Migration;
import io.mpreg.adapters.modules.Stock;
import io.mpreg.adapters.modules.StockListener;
import io.mpreg.adapters.modules.StockSubscriber;
import io.mpreg.adapters.modules.TenantCarrier;
import io.mpreg.bench.server.Database;
import io.mpreg.bench.server.Product;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The application of the table "Application code": as a WAR, and as an EAR with an EJB jar. */
final class TableArchives {

    private static final String PACKAGE = "io/mpreg/adapters/table/";

    private static final String CONFIGURATION =
            """
            test.port=%d
            table.name=xxx
            mpreg.consumer.xxx.cdi.consumer.concurrency=4
            mpreg.client.patience=1m
            mpreg.client.transactions=JOIN
            mpreg.client.outbox=java:app/jdbc/table
            mpreg.client.identity=table
            mpreg.client.roles=mpreg-admin
            mp.messaging.incoming.incoming.connector=mpreg
            mp.messaging.incoming.incoming.queue=xxx.cdi.incoming
            mp.messaging.outgoing.outgoing.connector=mpreg
            mp.messaging.outgoing.outgoing.topic=xxx.generated
            mp.messaging.outgoing.ticks.connector=mpreg
            mp.messaging.outgoing.ticks.queue=xxx.ticks
            """;

    private static final String NAMES =
            """
            <env-entry>
              <env-entry-name>java:app/env/archive</env-entry-name>
              <env-entry-type>java.lang.String</env-entry-type>
              <env-entry-value>xxx</env-entry-value>
            </env-entry>
            <resource-ref>
              <res-ref-name>java:app/jdbc/table</res-ref-name>
              <res-type>javax.sql.DataSource</res-type>
              <lookup-name>%s</lookup-name>
            </resource-ref>
            """;

    private static final String SCHEMA = " xmlns='https://jakarta.ee/xml/ns/jakartaee'";
    private static final String API =
            "<dependencies><module name='mpreg.api' meta-inf='import' export='true'/></dependencies>";

    private final String names;
    private final String configuration;
    private final String stockConfiguration;

    TableArchives(Product product, int testPort) {
        String database = (product == Product.WILDFLY ? "java:/" : "") + Database.DEFAULT_NAME;
        names = NAMES.formatted(database);
        stockConfiguration =
                "mpreg.client.patience=2m\nmpreg.client.transactions=JOIN\nmpreg.client.outbox="
                        + database;
        configuration = CONFIGURATION.formatted(testPort);
    }

    Path war(Path folder) throws IOException, URISyntaxException {
        Map<String, String> files = beans("WEB-INF/classes/", "CdiStarter");
        files.put(
                "WEB-INF/web.xml", "<web-app" + SCHEMA + " version='6.0'>" + names + "</web-app>");
        files.put("WEB-INF/jboss-deployment-structure.xml", structure(""));
        return Files.writeString(folder.resolve("table-war.war"), zip(files, "war"), ISO_8859_1);
    }

    Path ear(Path folder) throws IOException, URISyntaxException {
        String modules =
                "<module><ejb>beans.jar</ejb></module><module><web><web-uri>web.war</web-uri><context-root>table-ear</context-root></web></module>";
        Map<String, String> files = new LinkedHashMap<>();
        files.put(
                "META-INF/application.xml",
                "<application" + SCHEMA + " version='10'>" + modules + names + "</application>");
        files.put(
                "META-INF/jboss-deployment-structure.xml",
                structure("<sub-deployment name='beans.jar'>" + API + "</sub-deployment>"));
        files.put("beans.jar", zip(beans("", "EjbStarter"), "ear"));
        files.put("web.war", zip(Map.of("index.html", "table"), "ear"));
        files.put(
                "lib/configuration.jar",
                zip(Map.of("META-INF/microprofile-config.properties", configuration), "ear"));
        return Files.writeString(folder.resolve("table-ear.ear"), zip(files, "ear"), ISO_8859_1);
    }

    /** Returns an EAR whose two modules observe {@code Startup}. */
    Path modules(Path folder) throws IOException {
        Map<String, String> files =
                Map.of(
                        "META-INF/jboss-deployment-structure.xml",
                                structure(
                                        "<sub-deployment name='stock.jar'>"
                                                + API
                                                + "</sub-deployment><sub-deployment name='migration.war'>"
                                                + API
                                                + "</sub-deployment>"),
                        "stock.jar",
                                zip(
                                        module(
                                                "",
                                                Stock.class,
                                                StockListener.class,
                                                StockSubscriber.class),
                                        "ear"),
                        "migration.war",
                                zip(
                                        module(
                                                "WEB-INF/classes/",
                                                Migration.class,
                                                TenantCarrier.class),
                                        "ear"),
                        "lib/configuration.jar",
                                zip(
                                        Map.of(
                                                "META-INF/microprofile-config.properties",
                                                stockConfiguration),
                                        "ear"));
        return Files.writeString(folder.resolve("modules.ear"), zip(files, "ear"), ISO_8859_1);
    }

    /** Returns a plain WAR with the same beans. */
    Path oneModule(Path folder) throws IOException {
        Map<String, String> files =
                module(
                        "WEB-INF/classes/",
                        Stock.class,
                        StockListener.class,
                        StockSubscriber.class,
                        Migration.class,
                        TenantCarrier.class);
        files.put("WEB-INF/jboss-deployment-structure.xml", structure(""));
        files.put("WEB-INF/classes/META-INF/microprofile-config.properties", stockConfiguration);
        return Files.writeString(folder.resolve("stock.war"), zip(files, "war"), ISO_8859_1);
    }

    private static Map<String, String> module(String root, Class<?>... types) throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        for (Class<?> type : types) {
            String name = type.getName().replace('.', '/') + ".class";
            try (InputStream in = type.getResourceAsStream("/" + name)) {
                files.put(root + name, new String(in.readAllBytes(), ISO_8859_1));
            }
        }
        return files;
    }

    private static String structure(String more) {
        return "<jboss-deployment-structure><deployment>"
                + API
                + "</deployment>"
                + more
                + "</jboss-deployment-structure>";
    }

    /** Returns the bytes of the classes as texts, by their paths. */
    private Map<String, String> beans(String root, String without)
            throws IOException, URISyntaxException {
        Map<String, String> files = new LinkedHashMap<>();
        try (Stream<Path> classes = Files.list(Path.of(getClass().getResource("table").toURI()))) {
            for (Path file : classes.toList()) {
                if (!file.endsWith(without + ".class")) {
                    files.put(
                            root + PACKAGE + file.getFileName(),
                            Files.readString(file, ISO_8859_1));
                }
            }
        }
        files.put(root + "META-INF/microprofile-config.properties", configuration);
        return files;
    }

    /* Annotations take only constants, and both applications share a node. A name of equal length leaves a class file valid. */
    private static String zip(Map<String, String> files, String name) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                boolean nested = file.getKey().matches(".*\\.[jw]ar");
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(
                        (nested ? file.getValue() : file.getValue().replace("xxx", name))
                                .getBytes(ISO_8859_1));
            }
        }
        return bytes.toString(ISO_8859_1);
    }
}
