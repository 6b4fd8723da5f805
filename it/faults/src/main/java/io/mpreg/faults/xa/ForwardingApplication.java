package io.mpreg.faults.xa;

import io.mpreg.bench.WebArchive;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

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
        String beans =
                queues.stream()
                        .map(ForwardingApplication::bean)
                        .collect(
                                Collectors.joining(
                                        "",
                                        "<ejb-jar xmlns=\"https://jakarta.ee/xml/ns/jakartaee\""
                                                + " version=\"4.0\"><enterprise-beans>",
                                        "</enterprise-beans></ejb-jar>"));
        return new WebArchive()
                .type(BEAN)
                .text("beans.xml", "")
                .text("ejb-jar.xml", beans)
                .writeTo(folder.resolve("forwarding.war"));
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
