package io.mpreg.bench.beans;

import io.mpreg.bench.server.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The configuration of the server's own broker. It runs in the receiver's server, like the queue of
 * MPREG, and the sender reaches it over TCP.
 *
 * @param port the broker's port
 * @param forceNanos the time of a force of the disk, which is the buffer timeout of Artemis
 */
record BrokerConfiguration(Product server, int port, int forceNanos) {

    /** Returns the JNDI name of the sender's factory. */
    String factory() {
        return name("factory");
    }

    private String name(String last) {
        return (server == Product.WILDFLY ? "java:/" : "") + "bench/" + last;
    }

    /** Writes a drop-in for Open Liberty or a script for WildFly, and returns its file. */
    Path write(boolean receiver, Path folder) throws IOException {
        return server == Product.LIBERTY
                ? Files.writeString(
                        folder.resolve("broker.xml"), receiver ? libertyBroker() : libertyClient())
                : Files.writeString(
                        folder.resolve("broker.cli"),
                        """
                        embed-server --server-config=standalone-mpreg.xml --std-out=discard
                        /extension=org.wildfly.extension.messaging-activemq:add
                        /subsystem=messaging-activemq:add
                        %sstop-embedded-server
                        """
                                .formatted(receiver ? wildflyBroker() : wildflyClient()));
    }

    // The default for persistent messages, ReliablePersistent, may lose them in a crash.
    private String libertyClient() {
        return """
                <server>
                  <featureManager><feature>messagingClient-3.0</feature></featureManager>
                  <jmsConnectionFactory jndiName="%s">
                    <properties.wasJms persistentMapping="AssuredPersistent"
                        remoteServerAddress="127.0.0.1:%d:BootstrapBasicMessaging"/>
                  </jmsConnectionFactory>
                </server>
                """
                .formatted(factory(), port);
    }

    private String libertyBroker() {
        return """
                <server>
                  <featureManager>
                    <feature>messagingServer-3.0</feature><feature>messagingClient-3.0</feature>
                    <feature>mdb-4.0</feature>
                  </featureManager>
                  <wasJmsEndpoint id="InboundJmsCommsEndpoint" host="127.0.0.1" wasJmsPort="%d" wasJmsSSLPort="-1"/>
                  <messagingEngine>
                    <fileStore logFileSize="100" fileStoreSize="1000"/>
                    <queue id="orders"/>
                  </messagingEngine>
                  <jmsQueue id="Queue" jndiName="bench/Queue"><properties.wasJms queueName="orders"/></jmsQueue>
                  <jmsActivationSpec id="beans/Queue"><properties.wasJms maxConcurrency="15"/></jmsActivationSpec>
                </server>
                """
                .formatted(port);
    }

    private String wildflyClient() {
        return """
                /socket-binding-group=standard-sockets/remote-destination-outbound-socket-binding=broker:add(host=127.0.0.1,port=%d)
                /subsystem=messaging-activemq/remote-connector=broker:add(socket-binding=broker)
                /subsystem=messaging-activemq/pooled-connection-factory=broker:add(entries=[%s],connectors=[broker])
                """
                .formatted(port, factory());
    }

    private String wildflyBroker() {
        return """
                /socket-binding-group=standard-sockets/socket-binding=broker:add(port=%d,fixed-port=true)
                /subsystem=ejb3:write-attribute(name=default-resource-adapter-name,value=activemq-ra)
                /subsystem=ejb3:write-attribute(name=default-mdb-instance-pool,value=mdb-strict-max-pool)
                cd /subsystem=messaging-activemq
                ./server=default:add(security-enabled=false,journal-type=NIO,journal-buffer-timeout=%d)
                cd server=default
                ./remote-acceptor=broker:add(socket-binding=broker)
                ./in-vm-connector=in-vm:add(server-id=0,params={buffer-pooling=false})
                ./in-vm-acceptor=in-vm:add(server-id=0,params={buffer-pooling=false})
                ./pooled-connection-factory=activemq-ra:add(entries=[java:/JmsXA],connectors=[in-vm])
                ./jms-queue=orders:add(entries=[%s])
                """
                .formatted(port, forceNanos, name("Queue"));
    }

    /**
     * Returns the receiver's {@code ejb-jar.xml}. Its bean runs without a transaction, as those of
     * MPREG do.
     */
    String descriptor(String listener) {
        String beans =
                """
                <message-driven>
                  <ejb-name>Queue</ejb-name>
                  <ejb-class>%s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                  <transaction-type>Bean</transaction-type>
                  <activation-config>%s%s</activation-config>
                </message-driven>
                """
                        .formatted(
                                listener,
                                property("destinationLookup", name("Queue")),
                                property("destinationType", "jakarta.jms.Queue"));
        return """
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                <enterprise-beans>%s</enterprise-beans>
                </ejb-jar>
                """
                .formatted(beans);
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
