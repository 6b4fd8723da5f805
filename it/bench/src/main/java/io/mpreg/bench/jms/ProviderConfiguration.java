package io.mpreg.bench.jms;

import static io.mpreg.bench.jms.JmsProvider.ARTEMIS;
import static io.mpreg.bench.jms.JmsProvider.LIBERTY_ENGINE;
import static io.mpreg.bench.jms.JmsProvider.MPREG;
import static io.mpreg.bench.server.Product.LIBERTY;
import static io.mpreg.bench.server.Product.WILDFLY;

import io.mpreg.bench.server.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The configuration that a server with MPREG's adapter needs beyond that: its own broker, the
 * destinations of both providers, and pools that are equal for them and limit no bean.
 *
 * @param concurrency the most messages that a bean handles at once
 * @param depth the most messages that a queue must hold
 * @param forceNanos the time of a force of the disk
 */
record ProviderConfiguration(int concurrency, int depth, int forceNanos) {

    /** The connections of each factory, and the instances of each bean. */
    static final int POOL = 50;

    private static final int THREADS = 100;

    private static final List<String> TOPICS = labels(true).toList();
    private static final List<String> QUEUES =
            Stream.concat(labels(false), Stream.of(SelectorPart.DEEP, SelectorPart.SHALLOW))
                    .toList();

    private static Stream<String> labels(boolean topics) {
        return Stream.of(JmsPart.values())
                .filter(part -> part.isTopic() == topics)
                .map(JmsPart::label);
    }

    /** Writes a drop-in for Open Liberty or a script for WildFly, and returns its file. */
    Path write(Product product, Path folder) throws IOException {
        return product == LIBERTY
                ? Files.writeString(folder.resolve("providers.xml"), liberty())
                : Files.writeString(folder.resolve("providers.cli"), wildfly());
    }

    /*
     * The engine's default for persistent messages, ReliablePersistent, may lose them in a crash.
     * The engine also claims the default factory, so MPREG gets another.
     */
    private String liberty() {
        StringBuilder xml =
                new StringBuilder(
                        """
                        <server>
                        <featureManager>
                          <feature>messagingServer-3.0</feature><feature>messagingClient-3.0</feature>
                        </featureManager>
                        <wasJmsEndpoint id="InboundJmsCommsEndpoint" enabled="false"/>
                        <executor coreThreads="%d"/>
                        <jmsConnectionFactory jndiName="%s">
                          <properties.wasJms persistentMapping="AssuredPersistent"/>
                        </jmsConnectionFactory>
                        <jmsConnectionFactory jndiName="%s"><properties.%s/></jmsConnectionFactory>
                        <messagingEngine highMessageThreshold="%d">
                          <fileStore logFileSize="100" fileStoreSize="1000"/>
                        """
                                .formatted(
                                        THREADS,
                                        LIBERTY_ENGINE.factory(LIBERTY),
                                        MPREG.factory(LIBERTY),
                                        MPREG.adapter(),
                                        depth));
        for (String queue : QUEUES) {
            xml.append("  <queue id=\"%s\" maxMessageDepth=\"%d\"/>%n".formatted(queue, depth));
        }
        xml.append("</messagingEngine>\n");
        for (JmsProvider provider : List.of(MPREG, LIBERTY_ENGINE)) {
            QUEUES.forEach(name -> xml.append(libertyDestination(provider, "Queue", name)));
            TOPICS.forEach(name -> xml.append(libertyDestination(provider, "Topic", name)));
            for (JmsPart part : JmsPart.values()) {
                for (String bean : part.beans()) {
                    xml.append(
                            """
                            <jmsActivationSpec id="%s/%s">
                              <properties.%s maxConcurrency="%d"/>
                            </jmsActivationSpec>
                            """
                                    .formatted(
                                            provider.application(),
                                            bean,
                                            provider.adapter(),
                                            concurrency));
                }
            }
        }
        return xml + "</server>\n";
    }

    private static String libertyDestination(JmsProvider provider, String type, String name) {
        return "<jms%1$s id=\"%2$s\" jndiName=\"%2$s\"><properties.%3$s %4$s=\"%5$s\"/></jms%1$s>%n"
                .formatted(
                        type,
                        provider.destination(LIBERTY, name),
                        provider.adapter(),
                        nameProperty(type),
                        name);
    }

    // The journal's buffer timeout is the time of a force, as "artemis create" sets it.
    private String wildfly() {
        StringBuilder script =
                new StringBuilder(
                        """
                        embed-server --server-config=standalone-mpreg.xml --std-out=discard
                        cd /subsystem=ejb3/strict-max-bean-instance-pool=mdb-strict-max-pool
                        :undefine-attribute(name=derive-size)
                        :write-attribute(name=max-pool-size,value=%1$d)
                        cd /subsystem=messaging-activemq
                        :write-attribute(name=global-client-thread-pool-max-size,value=%2$d)
                        ./server=default:add(security-enabled=false,journal-type=NIO,\
                        journal-buffer-timeout=%3$d)
                        cd server=default
                        ./in-vm-connector=in-vm:add(server-id=0,params={buffer-pooling=false})
                        ./in-vm-acceptor=in-vm:add(server-id=0,params={buffer-pooling=false})
                        ./pooled-connection-factory=%4$s:add(entries=[%5$s],connectors=[in-vm],\
                        transaction=xa,max-pool-size=%1$d)
                        """
                                .formatted(
                                        POOL,
                                        THREADS,
                                        forceNanos,
                                        ARTEMIS.adapter(),
                                        ARTEMIS.factory(WILDFLY)));
        QUEUES.forEach(name -> script.append(artemisDestination("queue", name)));
        TOPICS.forEach(name -> script.append(artemisDestination("topic", name)));
        script.append(
                """
                cd /subsystem=resource-adapters/resource-adapter=%s
                ./connection-definitions=probe:add(jndi-name=%s,max-pool-size=%d,no-recovery=true,\
                class-name=io.mpreg.jms.adapter.MpregManagedConnectionFactory)
                """
                        .formatted(MPREG.adapter(), MPREG.factory(WILDFLY), POOL));
        QUEUES.forEach(name -> script.append(adminObject("Queue", name)));
        TOPICS.forEach(name -> script.append(adminObject("Topic", name)));
        return script + "stop-embedded-server\n";
    }

    private static String artemisDestination(String type, String name) {
        return "./jms-%s=%s:add(entries=[%s])%n"
                .formatted(type, name, ARTEMIS.destination(WILDFLY, name));
    }

    private static String adminObject(String type, String name) {
        return """
                ./admin-objects=%1$s:add(class-name=io.mpreg.jms.destination.Mpreg%2$s,jndi-name=%3$s)
                ./admin-objects=%1$s/config-properties=%4$s:add(value=%1$s)
                """
                .formatted(name, type, MPREG.destination(WILDFLY, name), nameProperty(type));
    }

    private static String nameProperty(String type) {
        return type.equals("Queue") ? "queueName" : "topicName";
    }
}
