package io.mpreg.bench.xa;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The WAR of the check, with one forwarding bean for each queue. */
final class ForwardingApplication {

    // By name: this process lacks the Jakarta APIs to load the class.
    static final String BEAN =
            ForwardingApplication.class.getPackageName() + ".probe.ForwardingBean";

    private ForwardingApplication() {}

    /** Returns the queue to which the bean of a queue sends. */
    static String outputs(String queue) {
        return queue + "-out";
    }

    /** Writes the application into a folder, and returns its file. */
    static Path pack(Path folder, List<String> queues) throws IOException {
        Path war = folder.resolve("forwarding.war");
        String file = BEAN.replace('.', '/') + ".class";
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(war));
                InputStream in = ForwardingApplication.class.getResourceAsStream("/" + file)) {
            zip.putNextEntry(new ZipEntry("WEB-INF/classes/" + file));
            Objects.requireNonNull(in, file).transferTo(zip);
            zip.putNextEntry(new ZipEntry("WEB-INF/beans.xml"));
            zip.putNextEntry(new ZipEntry("WEB-INF/ejb-jar.xml"));
            zip.write(
                    queues.stream()
                            .map(ForwardingApplication::bean)
                            .collect(
                                    Collectors.joining(
                                            "",
                                            "<ejb-jar xmlns=\"https://jakarta.ee/xml/ns/jakartaee\""
                                                    + " version=\"4.0\"><enterprise-beans>",
                                            "</enterprise-beans></ejb-jar>"))
                            .getBytes(UTF_8));
        }
        return war;
    }

    private static String bean(String queue) {
        return """
                <message-driven>
                  <ejb-name>%s</ejb-name>
                  <ejb-class>%s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                  <transaction-type>Container</transaction-type>
                  <activation-config>%s%s%s</activation-config>
                </message-driven>
                """
                .formatted(
                        queue,
                        BEAN,
                        property("destinationLookup", "jms/" + queue),
                        property("destinationType", "jakarta.jms.Queue"),
                        // The check chooses the owners and the replicas.
                        property("createQueues", "false"));
    }

    private static String property(String name, String value) {
        return """
                <activation-config-property>
                  <activation-config-property-name>%s</activation-config-property-name>
                  <activation-config-property-value>%s</activation-config-property-value>
                </activation-config-property>
                """
                .formatted(name, value);
    }
}
