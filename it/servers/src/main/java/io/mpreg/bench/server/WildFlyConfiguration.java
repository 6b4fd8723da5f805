package io.mpreg.bench.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The changes that a {@link ServerSetup} makes to WildFly's configuration. They are edits of the
 * file, because the command line interface takes as long as a start of the server.
 */
final class WildFlyConfiguration {

    private static final String UNUSED =
            "(batch.jberet|core-management|discovery|ee-security|elytron-oidc-client|jdr|jsf"
                    + "|mail|metrics|microprofile.jwt-smallrye|pojo|sar|security.manager|webservices)";

    private static final String BROKER =
            """
            <subsystem xmlns="urn:jboss:domain:messaging-activemq:17.0">
              <server name="default">
                <security enabled="false"/>
                <journal type="NIO" buffer-timeout="${artemis.buffer-timeout}"/>
                <in-vm-connector name="in-vm" server-id="0">
                  <param name="buffer-pooling" value="false"/>
                </in-vm-connector>
                <in-vm-acceptor name="in-vm" server-id="0">
                  <param name="buffer-pooling" value="false"/>
                </in-vm-acceptor>
                <jms-queue name="cost" entries="java:/jms/cost"/>
                <pooled-connection-factory name="activemq-ra" entries="java:/JmsXA"
                    connectors="in-vm" transaction="xa"/>
              </server>
            </subsystem>
            """;

    private String xml;

    private WildFlyConfiguration(String xml) {
        this.xml = xml;
    }

    /** Rewrites a configuration file, and adds the JDBC driver to a folder of modules. */
    static void apply(ServerSetup setup, Path file, Path modules) throws IOException {
        WildFlyConfiguration configuration = new WildFlyConfiguration(Files.readString(file));
        if (setup.database().isPresent()) {
            configuration.addDataSource(setup.database().get(), modules);
        }
        if (setup.defaultDatabase().isPresent()) {
            configuration.addDefaultDataSource(setup.defaultDatabase().get(), modules);
        }
        switch (setup.profile()) {
            case STANDARD -> {}
            case LEAN -> configuration.removeUnusedSubsystems();
            case ARTEMIS -> configuration.addBroker(setup.database().orElseThrow());
        }
        Files.writeString(file, configuration.xml);
    }

    private void addDataSource(Database database, Path modules) throws IOException {
        addDriver("order-desk", database, modules);
        insertBefore(
                "<drivers>",
                """
                <datasource jndi-name="java:/%s" pool-name="order-desk">
                  <connection-url>%s</connection-url>
                  <driver>order-desk</driver>
                  <pool><max-pool-size>${order-desk.pool:20}</max-pool-size></pool>
                  <security user-name="%s" password="%s"/>
                  <validation>
                    <valid-connection-checker class-name="org.jboss.jca.adapters.jdbc.extensions.novendor.JDBC4ValidConnectionChecker"/>
                    <validate-on-match>%s</validate-on-match>
                  </validation>
                </datasource>
                """
                        .formatted(
                                Database.JNDI_NAME,
                                Xml.escaped(database.url()),
                                Database.USER,
                                TestUsers.PASSWORD,
                                database.validated()));
    }

    private void addBroker(Database database) {
        insertBefore(
                "</extensions>",
                "<extension module=\"org.wildfly.extension.messaging-activemq\"/>");
        insertBefore("</profile>", BROKER);
        addXaDataSource(Database.JNDI_NAME + "-xa", "order-desk", database, "");
    }

    private void addDefaultDataSource(Database database, Path modules) throws IOException {
        addDriver("default", database, modules);
        addXaDataSource(
                Database.DEFAULT_NAME,
                "default",
                database,
                "<xa-pool><max-pool-size>" + Database.POOL + "</max-pool-size></xa-pool>");
        xml =
                xml.replaceFirst(
                        "(<default-bindings [^>]*datasource=\")[^\"]*",
                        "$1java:/" + Database.DEFAULT_NAME);
    }

    private void addDriver(String name, Database database, Path modules) throws IOException {
        Path module = Files.createDirectories(modules.resolve("driver/" + name + "/main"));
        Files.copy(database.driverJar(), module.resolve("driver.jar"));
        Files.writeString(
                module.resolve("module.xml"),
                """
                <module xmlns="urn:jboss:module:1.9" name="driver.%s">
                  <resources><resource-root path="driver.jar"/></resources>
                  <dependencies><module name="java.se"/></dependencies>
                </module>
                """
                        .formatted(name));
        insertBefore(
                "</drivers>", "<driver name=\"%s\" module=\"driver.%s\"/>".formatted(name, name));
    }

    private void addXaDataSource(String jndiName, String driver, Database database, String pool) {
        insertBefore(
                "<drivers>",
                """
                <xa-datasource jndi-name="java:/%s" pool-name="%s-xa">
                  <xa-datasource-property name="URL">%s</xa-datasource-property>
                  <xa-datasource-class>%s</xa-datasource-class>
                  <driver>%s</driver>
                  %s
                  <security user-name="%s" password="%s"/>
                  <validation>
                    <valid-connection-checker class-name="org.jboss.jca.adapters.jdbc.extensions.novendor.JDBC4ValidConnectionChecker"/>
                    <validate-on-match>%s</validate-on-match>
                  </validation>
                </xa-datasource>
                """
                        .formatted(
                                jndiName,
                                driver,
                                Xml.escaped(database.url()),
                                database.xaDataSource().getName(),
                                driver,
                                pool,
                                Database.USER,
                                TestUsers.PASSWORD,
                                database.isRestartable()));
    }

    private void removeUnusedSubsystems() {
        xml =
                xml.replaceAll("<extension module=\"[\\w.]+\\." + UNUSED + "\"/>", "")
                        .replaceAll(
                                "(?s)<subsystem xmlns=\"[\\w:]+:"
                                        + UNUSED
                                        + ":[^>]*?(/>|>.*?</subsystem>)",
                                "")
                        .replaceAll("<https-listener [^>]*/>", "");
    }

    private void insertBefore(String tag, String text) {
        if (!xml.contains(tag)) {
            throw new IllegalStateException("WildFly's configuration has no " + tag);
        }
        xml = xml.replace(tag, text + tag);
    }
}
