package io.mpreg.bench.jms;

import io.mpreg.bench.WebArchive;
import io.mpreg.bench.server.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The WAR of the application for one provider. The copies have the same classes, and their
 * descriptors differ only in the provider's names.
 *
 * @param concurrency the most messages that a bean handles at once
 */
record ProbeArchive(JmsProvider provider, Product product, int concurrency) {

    // By name: this process lacks the Jakarta APIs to load the classes.
    private static final String PACKAGE = ProbeArchive.class.getPackageName() + ".probe";

    /** Writes the application into a folder, and returns its file. */
    Path pack(Path root, Path folder) throws IOException {
        return new WebArchive()
                .typesOf(root, PACKAGE)
                .text("web.xml", web())
                .text("ejb-jar.xml", beans())
                .text("jboss-ejb3.xml", adapterOnWildFly())
                .writeTo(folder.resolve(provider.application() + ".war"));
    }

    private String web() {
        return """
                <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                  <context-param>
                    <param-name>factory</param-name><param-value>%s</param-value>
                  </context-param>
                  <context-param>
                    <param-name>destinations</param-name><param-value>%s</param-value>
                  </context-param>
                </web-app>
                """
                .formatted(provider.factory(product), provider.destination(product, ""));
    }

    private String beans() {
        StringBuilder beans = new StringBuilder();
        StringBuilder transactions = new StringBuilder();
        for (JmsPart part : JmsPart.values()) {
            for (String bean : part.beans()) {
                beans.append(
                        """
                        <message-driven>
                          <ejb-name>%s</ejb-name>
                          <ejb-class>%s</ejb-class>
                          <messaging-type>jakarta.jms.MessageListener</messaging-type>
                          <transaction-type>Container</transaction-type>
                          <activation-config>%s</activation-config>
                        </message-driven>
                        """
                                .formatted(
                                        bean,
                                        PACKAGE
                                                + (part == JmsPart.XA
                                                        ? ".RowBean"
                                                        : ".CountingBean"),
                                        activation(part, bean)));
                transactions.append(
                        """
                        <container-transaction>
                          <method><ejb-name>%s</ejb-name><method-name>*</method-name></method>
                          <trans-attribute>%s</trans-attribute>
                        </container-transaction>
                        """
                                .formatted(bean, part.isReliable() ? "Required" : "NotSupported"));
            }
        }
        return """
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                <enterprise-beans>%s</enterprise-beans>
                <assembly-descriptor>%s</assembly-descriptor>
                </ejb-jar>
                """
                .formatted(beans, transactions);
    }

    private String activation(JmsPart part, String bean) {
        Map<String, Object> properties = new TreeMap<>();
        properties.put("destinationLookup", provider.destination(product, part.label()));
        properties.put("destinationType", "jakarta.jms." + (part.isTopic() ? "Topic" : "Queue"));
        // Open Liberty has the limit in its own configuration.
        if (product == Product.WILDFLY) {
            properties.put("maxSession", concurrency);
        }
        if (part == JmsPart.DURABLE) {
            properties.put("subscriptionDurability", "Durable");
            properties.put("subscriptionName", bean);
            properties.put("clientId", bean);
        }
        StringBuilder xml = new StringBuilder();
        properties.forEach(
                (name, value) ->
                        xml.append(
                                """
                                <activation-config-property>
                                  <activation-config-property-name>%s</activation-config-property-name>
                                  <activation-config-property-value>%s</activation-config-property-value>
                                </activation-config-property>
                                """
                                        .formatted(name, value)));
        return xml.toString();
    }

    private String adapterOnWildFly() {
        return """
                <jboss:ejb-jar xmlns:jboss="urn:jboss:jakartaee:1.0"
                    xmlns="https://jakarta.ee/xml/ns/jakartaee"
                    xmlns:r="urn:resource-adapter-binding:2.0" version="4.0">
                  <assembly-descriptor>
                    <r:resource-adapter-binding>
                      <ejb-name>*</ejb-name>
                      <r:resource-adapter-name>%s</r:resource-adapter-name>
                    </r:resource-adapter-binding>
                  </assembly-descriptor>
                </jboss:ejb-jar>
                """
                .formatted(provider.adapter());
    }
}
