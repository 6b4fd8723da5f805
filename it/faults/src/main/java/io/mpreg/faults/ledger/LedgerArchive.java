package io.mpreg.faults.ledger;

import io.mpreg.bench.WebArchive;
import io.mpreg.bench.server.Database;
import io.mpreg.ledger.Site;
import io.mpreg.ledger.Version;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Kind;
import io.mpreg.ledger.app.PartnerService;
import io.mpreg.ledger.app.ProcessRow;
import io.mpreg.ledger.app.ProcessStage;
import io.mpreg.ledger.app.ProcessSteps;
import io.mpreg.ledger.app.Receipt;
import io.mpreg.ledger.app.Routes;
import io.mpreg.ledger.app.Saga;
import io.mpreg.ledger.app.SagaSteps;
import io.mpreg.ledger.app.Tenant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;

/** The ledger's WAR, for an edition. */
record LedgerArchive(Path root, Path folder, String edition) {

    // By name: this process lacks the Jakarta APIs to load them.
    private static final String WEB = "io.mpreg.faults.ledger.web.";
    private static final String AFTER_COMMIT = "io.mpreg.ledger.app.AfterCommit";

    private static final List<Class<?>> VALUES =
            List.of(
                    Entry.class,
                    Kind.class,
                    Receipt.class,
                    Routes.class,
                    Saga.class,
                    SagaSteps.class,
                    Tenant.class,
                    PartnerService.class,
                    CircuitBreakerOpenException.class,
                    CircuitBreakerOpenException.class.getSuperclass());

    /** Writes a version, and returns its file. An absent one only tells its number. */
    Path pack(Version version, int deployment) throws IOException {
        WebArchive war =
                new WebArchive()
                        .type(WEB + "DeploymentServlet")
                        .text(
                                "web.xml",
                                """
    <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
      <context-param><param-name>deployment</param-name><param-value>%s</param-value></context-param>
    </web-app>
    """
                                        .formatted(deployment));
        if (version != Version.ABSENT) {
            war.type(WEB + "DeskServlet").type(WEB + "ServerResources");
            war.type(AFTER_COMMIT).type(AFTER_COMMIT + "$Call").type(AFTER_COMMIT + "$Hook");
            List<Class<?>> types = new ArrayList<>(VALUES);
            types.addAll(version.beans(edition));
            if (Version.hasProcesses(edition)) {
                war.type(WEB + "ProcessServlet");
                types.addAll(List.of(ProcessRow.class, ProcessStage.class, ProcessSteps.class));
            }
            for (Class<?> type : types) {
                for (Class<?> member : type.getNestMembers()) {
                    war.type(member.getName());
                }
            }
            for (String file : List.of("beans.xml", "jboss-deployment-structure.xml")) {
                war.file(file, root.resolve("it/sample/src/main/webapp/WEB-INF").resolve(file));
            }
            war.text(
                    "classes/META-INF/microprofile-config.properties",
                    Site.applicationKeys(edition, Database.JNDI_NAME).entrySet().stream()
                            .map(key -> key.getKey() + "=" + key.getValue() + "\n")
                            .collect(Collectors.joining()));
        }
        return war.writeTo(folder.resolve("ledger.war"));
    }
}
