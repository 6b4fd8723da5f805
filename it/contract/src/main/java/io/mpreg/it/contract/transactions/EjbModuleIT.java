package io.mpreg.it.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.it.probe.ejbmodule.Clerk;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Transactions of an EAR without a web module: sends from callbacks, and data sources that cannot
 * join.
 */
@Tag("external")
public class EjbModuleIT extends NodeFixture {

    private static final TestDatabase DATABASE = TestDatabase.postgresql();
    private static final String OTHER = "mpreg.client.outbox=java:app/jdbc/";

    @ArquillianResource Deployer deployer;
    private String deployed = "";

    @Deployment(name = "prepared", managed = false, testable = false)
    public static EnterpriseArchive prepared() {
        return ear("prepared", "");
    }

    @Deployment(name = "outbox", managed = false, testable = false)
    public static EnterpriseArchive outbox() {
        return ear("outbox", OTHER + "own");
    }

    @Deployment(name = "outsideJta", managed = false, testable = false)
    public static EnterpriseArchive outsideJta() {
        return ear("outsideJta", OTHER + "plain");
    }

    @Deployment(name = "unshared", managed = false, testable = false)
    public static EnterpriseArchive unshared() {
        return ear("unshared", OTHER + "second");
    }

    private static EnterpriseArchive ear(String name, String outbox) {
        String unit =
                """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="clerk">
            <jta-data-source>java:app/jdbc/own</jta-data-source>
          </persistence-unit>
        </persistence>
        """;
        String structure =
                """
        <jboss-deployment-structure>
          <deployment>%1$s</deployment>
          <sub-deployment name="clerk.jar">%1$s</sub-deployment>
        </jboss-deployment-structure>
        """
                        .formatted(
                                "<dependencies><module name='mpreg.api' meta-inf='import'/></dependencies>");
        JavaArchive module =
                ShrinkWrap.create(JavaArchive.class, "clerk.jar")
                        .addPackage(Clerk.class.getPackage())
                        .addAsManifestResource(new StringAsset(unit), "persistence.xml");
        JavaArchive configuration =
                ShrinkWrap.create(JavaArchive.class, "configuration.jar")
                        .addAsManifestResource(
                                new StringAsset(Deployments.JOIN + "\n" + outbox),
                                "microprofile-config.properties");
        String descriptor =
                "<application xmlns='https://jakarta.ee/xml/ns/jakartaee' version='10'><module><ejb>clerk.jar</ejb></module>"
                        + dataSource("own", true)
                        + dataSource("second", true)
                        + dataSource("plain", false)
                        + "</application>";
        return ShrinkWrap.create(EnterpriseArchive.class, name + ".ear")
                .addAsModule(module)
                .addAsLibrary(configuration)
                .setApplicationXML(new StringAsset(descriptor))
                .addAsManifestResource(
                        new StringAsset(structure), "jboss-deployment-structure.xml");
    }

    private static String dataSource(String name, boolean transactional) {
        return """
        <data-source>
          <name>java:app/jdbc/%s</name><class-name>%s</class-name><url>%s</url>
          <user>%s</user><password>%s</password><transactional>%s</transactional>
        </data-source>
        """
                .formatted(
                        name,
                        DATABASE.dataSource().getName(),
                        DATABASE.url(),
                        DATABASE.user(),
                        TestDatabase.PASSWORD,
                        transactional);
    }

    private void deploy(String name) {
        deployed = name;
        deployer.deploy(name);
    }

    @AfterEach
    void undeploy() {
        if (!deployed.isEmpty()) {
            deployer.undeploy(deployed);
        }
    }

    @Test
    void callbacksSendWithoutAnOutbox() {
        assertCallbacksSend("prepared");
    }

    @Test
    void callbacksSendWithAnOutbox() {
        assertCallbacksSend("outbox");
    }

    private void assertCallbacksSend(String application) {
        long starts = sent("started");
        deploy(application);
        awaitSent("started", starts + 1);
        client.queues().send("write", id);
        awaitSent(id, 2);
        client.queues().send("send-first", id);
        awaitSent(id, 5);
        assertThat(DATABASE.rows(id)).isEqualTo(2);
    }

    @Test
    void aDataSourceOutsideJtaIsRefused() {
        deploy("outsideJta");
        awaitSent("refusals", 1);
        assertThat(client.queues().browse("refusals", 1).get(0).payload().text())
                .contains("does not take part in JTA");
    }

    @Test
    void aSecondOnePhaseConnectionIsRefusedWithTheRemedy() {
        deploy("unshared");
        client.queues().send("write-first", id);
        eventually(
                () ->
                        assertThat(client.queues().deadLetters("write-first", 1).toString())
                                .contains("cannot share the connection"));
        assertThat(sent(id)).isZero();
    }
}
