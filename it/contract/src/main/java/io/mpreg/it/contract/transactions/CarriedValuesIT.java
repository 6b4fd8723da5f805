package io.mpreg.it.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.it.contract.Artefacts;
import io.mpreg.it.probe.carried.Billing;
import java.io.File;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.slf4j.jul.JULServiceProvider;

/** The application of the guide to tenants, with the JPA provider of each server. */
public class CarriedValuesIT extends NodeFixture {

    private static final TestDatabase DATABASE = TestDatabase.h2();
    private static final List<String> TENANTS = List.of("ACME", "GLOBEX");
    private static final int ORDERS = 4;

    /** The desk, two consumers, a step and the receiver of the workflow's end. */
    private static final int INVOICES_PER_ORDER = 5;

    private static final String UNIT =
            """
            <persistence-unit name="%s">
              <jta-data-source>java:app/jdbc/test</jta-data-source>
              <class>%s</class>
              <exclude-unlisted-classes>true</exclude-unlisted-classes>
              <shared-cache-mode>NONE</shared-cache-mode>
              <properties>%s</properties>
            </persistence-unit>
            """;

    private static final String RESOLVER =
            """
            <property name="hibernate.tenant_identifier_resolver" value="%s.CurrentTenant"/>
            """;

    private static final String SCHEMAS =
            """
            <property name="hibernate.multi_tenant_connection_provider" value="%s.TenantSchemas"/>
            """;

    @Deployment(name = "carried", order = 2, testable = false)
    public static WebArchive carried() throws URISyntaxException {
        DATABASE.execute("CREATE TABLE invoices (text VARCHAR(80), tenant VARCHAR(20))");
        for (String tenant : TENANTS) {
            DATABASE.execute("CREATE SCHEMA " + tenant);
            DATABASE.execute("CREATE TABLE " + tenant + ".own_invoices (text VARCHAR(80))");
        }
        // By name, because this JVM has neither provider.
        boolean hibernate = !Deployments.isLiberty();
        String own = Billing.class.getPackageName() + (hibernate ? ".hibernate" : ".eclipselink");
        String entities = own + (hibernate ? ".Hibernate" : ".EclipseLink");
        String byColumn = hibernate ? RESOLVER.formatted(own) : "";
        String bySchema = hibernate ? byColumn + SCHEMAS.formatted(own) : "";
        String units =
                UNIT.formatted("column", entities + "ColumnRow", byColumn)
                        + UNIT.formatted("schema", entities + "SchemaRow", bySchema);
        WebArchive war = ShrinkWrap.create(WebArchive.class, "carried.war");
        return Deployments.withDataSource(war, DATABASE, "")
                .addPackages(false, Billing.class.getPackageName(), own)
                .addAsLibraries(jarOf(MDC.class), jarOf(JULServiceProvider.class))
                .addAsResource(
                        new StringAsset(
                                "<persistence xmlns='https://jakarta.ee/xml/ns/persistence' version='3.0'>"
                                        + units
                                        + "</persistence>"),
                        "META-INF/persistence.xml")
                .addAsResource(
                        new StringAsset("mpreg.client.compatibility=0.6\n" + Deployments.OUTBOX),
                        Deployments.CONFIGURATION)
                .addAsWebInfResource(
                        new StringAsset(Artefacts.WITH_MODULE), "jboss-deployment-structure.xml");
    }

    private static File jarOf(Class<?> type) throws URISyntaxException {
        return new File(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    @Test
    void everyRowIsItsTenantsAndHasItsRequestInTheLogContext() {
        Probe probe = new Probe("carried");
        IntStream.range(0, ORDERS * TENANTS.size())
                .parallel()
                .forEach(
                        i -> {
                            String tenant = TENANTS.get(i % TENANTS.size());
                            probe.get("billing?tenant=%s&order=%1$s-%d".formatted(tenant, i));
                        });

        awaitSent("carried-ends", (long) ORDERS * TENANTS.size());
        List.of("carried-ends", "carried-copies").forEach(this::awaitEmpty);
        int each = ORDERS * INVOICES_PER_ORDER;
        for (String tenant : TENANTS) {
            String own = "text LIKE '% " + tenant + "-%'";
            assertThat(DATABASE.count("invoices WHERE tenant = '" + tenant + "' AND " + own))
                    .isEqualTo(each);
            assertThat(DATABASE.count(tenant + ".own_invoices WHERE NOT " + own))
                    .as("rows of others in the schema")
                    .isZero();
            assertThat(DATABASE.count(tenant + ".own_invoices")).isEqualTo(each);
            assertThat(probe.get("billing?tenant=" + tenant))
                    .isEqualTo("%d and %1$d of %s".formatted(each, tenant));
            assertThat(
                            client.workflows()
                                    .find(WorkflowQuery.all(), Map.of("tenant", tenant))
                                    .page()
                                    .workflows())
                    .hasSize(ORDERS);
        }

        client.schedules().run("remind");
        client.queues()
                .send("reminders", QueueMessage.of("older").headers(Headers.of("tenant", "ACME")));
        awaitSent("reminders", 3);
        awaitEmpty("reminders");
        assertThat(DATABASE.count("ACME.own_invoices")).isEqualTo(each + 2);
        assertThat(DATABASE.count("GLOBEX.own_invoices")).isEqualTo(each + 1);

        Headers request = Headers.NONE.withCarried("request", "lost");
        client.queues().send("carried-copies", QueueMessage.of("x").headers(request));
        eventually(
                () ->
                        assertThat(
                                        client.queues()
                                                .deadLetters(
                                                        "carried-copies", request.carried(), 9))
                                .singleElement()
                                .asString()
                                .contains("the carried value 'tenant' is missing"));
    }
}
