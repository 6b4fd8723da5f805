package io.mpreg.bench.transactions;

import io.mpreg.bench.WebArchive;
import io.mpreg.bench.server.Database;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * A way to send in a transaction. Each is an application, because the configuration is per
 * application.
 */
enum CostSubject {
    PLAIN("MpregServlet", Database.JNDI_NAME, "mpreg.client.transactions=IGNORE"),
    JOINED("MpregServlet", Database.JNDI_NAME, "mpreg.client.transactions=JOIN"),
    OUTBOX(
            "MpregServlet",
            Database.JNDI_NAME,
            "mpreg.client.transactions=JOIN\nmpreg.client.outbox=" + Database.JNDI_NAME),
    /** Artemis with a one-phase data source: a crash can leave a doubt, as with {@link #JOINED}. */
    ARTEMIS("JmsServlet", Database.JNDI_NAME, ""),
    /** Artemis with an XA data source: atomic over a crash, as {@link #OUTBOX} is. */
    ARTEMIS_XA("JmsServlet", Database.JNDI_NAME + "-xa", "");

    private static final String PROBES = CostSubject.class.getPackageName() + ".probe.";

    // By name: this process lacks the Jakarta APIs to load the class.
    private final String servlet;
    private final String dataSource;
    private final String configuration;

    CostSubject(String servlet, String dataSource, String configuration) {
        this.servlet = servlet;
        this.dataSource = dataSource;
        this.configuration = configuration;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean isPeer() {
        return this == ARTEMIS || this == ARTEMIS_XA;
    }

    /** Writes the application into a folder, and returns its file. */
    Path pack(Path root, Path folder) throws IOException {
        WebArchive war = new WebArchive().type(PROBES + "CostServlet").type(PROBES + servlet);
        for (String file : List.of("beans.xml", "jboss-deployment-structure.xml")) {
            war.file(file, root.resolve("it/orders/src/main/webapp/WEB-INF").resolve(file));
        }
        return war.text("classes/META-INF/microprofile-config.properties", configuration)
                .text("web.xml", descriptor())
                .writeTo(folder.resolve(label() + ".war"));
    }

    private String descriptor() {
        return """
                <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                  <servlet>
                    <servlet-name>cost</servlet-name>
                    <servlet-class>%s</servlet-class>
                    <init-param>
                      <param-name>data-source</param-name><param-value>%s</param-value>
                    </init-param>
                  </servlet>
                  <servlet-mapping>
                    <servlet-name>cost</servlet-name><url-pattern>/cost</url-pattern>
                  </servlet-mapping>
                </web-app>
                """
                .formatted(PROBES + servlet, dataSource);
    }
}
