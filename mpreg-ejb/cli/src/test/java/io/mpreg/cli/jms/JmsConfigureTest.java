package io.mpreg.cli.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.cli.jms.Samples.Bare;
import io.mpreg.cli.jms.Samples.Base;
import io.mpreg.cli.jms.Samples.Billing;
import io.mpreg.cli.jms.Samples.Destinations;
import io.mpreg.cli.jms.Samples.ForWildFly;
import io.mpreg.cli.jms.Samples.MappedBean;
import io.mpreg.cli.jms.Samples.OfArtemis;
import io.mpreg.cli.jms.Samples.OfOtherAdapter;
import io.mpreg.cli.jms.Samples.OfOtherInterface;
import io.mpreg.cli.jms.Samples.Order;
import io.mpreg.cli.jms.Samples.OwnFactory;
import io.mpreg.cli.jms.Samples.Receiver;
import io.mpreg.cli.jms.Samples.Sender;
import io.mpreg.cli.jms.Samples.TextReceiver;
import io.mpreg.cli.jms.Samples.Unresolved;
import io.mpreg.cli.jms.wiring.AdapterOptions;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The configuration that {@code jms configure} writes for each form of declaration. */
class JmsConfigureTest extends Archives {
    private static final String SENDER = Sender.class.getName();

    @Test
    void anApplicationForLibertyNeedsOnlyADropIn() throws IOException {
        Run run =
                liberty(
                        war(Sender.class)
                                .with("WEB-INF/lib/beans.jar", jar(Base.class, Billing.class)));

        assertThat(run.exit()).isZero();
        assertThat(run.err()).isEmpty();
        assertThat(run.file())
                .contains(
                        "jndiName=\"jms/orders\"><properties.mpreg-jms queueName=\"orders\"/></jmsQueue>",
                        "jndiName=\"jms/onClass\"><properties.mpreg-jms topicName=\"onClass\"/>",
                        "jndiName=\"jms/late\"><properties.mpreg-jms topicName=\"late\"/>",
                        "jndiName=\"jms/queues\"><properties.mpreg-jms localTransactions=\"true\"/>",
                        "jndiName=\"jms/injected\"",
                        "<jmsActivationSpec id=\"shop/Billing\"><properties.mpreg-jms/>")
                .doesNotContain("jdbc", "objectFilter");
        assertThat(folder.resolve("out/shop.war")).doesNotExist();
    }

    @Test
    void wildFlyFindsRelativeNamesThroughAnOverlay() throws IOException {
        Run run = wildfly(war(Sender.class, Base.class, Billing.class));

        assertThat(run.file())
                .contains(
                        "admin-objects=_2fjms_2forders:add(jndi-name=\"java:/jms/orders\",class-name=io.mpreg.jms.destination.MpregQueue)",
                        "_2forders/config-properties=queueName:add(value=\"orders\")",
                        "/deployment=\"shop.war\":add");
        assertThat(run.overlay("WEB-INF/jboss-web.xml"))
                .contains(
                        SENDER
                                + "/orders</resource-env-ref-name><resource-env-ref-type>jakarta.jms.Queue</resource-env-ref-type><lookup-name>java:/jms/orders<",
                        "<res-ref-name>factory</res-ref-name><res-type>jakarta.jms.QueueConnectionFactory</res-type><lookup-name>java:/jms/queues<")
                .doesNotContain("standard", "database");
        assertThat(run.overlay("WEB-INF/jboss-ejb3.xml")).isEmpty();
    }

    @Test
    void theNamesOfWildFlyGiveTheSameQueuesOnBothServers() throws IOException {
        Run wildfly = wildfly(war(ForWildFly.class));
        Run liberty = liberty(war(ForWildFly.class));

        assertThat(List.of(wildfly.out(), liberty.out()))
                .allSatisfy(
                        out ->
                                assertThat(out)
                                        .contains(
                                                "java:/jms/queue/orders queue orders",
                                                "java:/JmsXA factory"));
        assertThat(wildfly.file())
                .contains(
                        "=_2fConnectionFactory/config-properties=transactional:add(value=\"false\")",
                        "recovery-username")
                .doesNotContain("JmsXA/config-properties=transactional", "content=", "DefaultJMS");
        assertThat(copied("shop.war", "WEB-INF/web.xml"))
                .contains("<lookup-name>jms/queue/orders<", "<lookup-name>JmsXA<")
                .doesNotContain("standard");
    }

    @Test
    void aBeanForArtemisMovesWithItsProperties() throws IOException {
        Run run = wildfly(war(Base.class, OfArtemis.class));

        assertThat(run.out()).contains("java:/jms/topic/news topic news");
        assertThat(run.overlay("WEB-INF/jboss-ejb3.xml"))
                .contains(
                        activation("clientId", "desk"),
                        activation("ignoreLogins", "true"),
                        ">mpreg-jms</resource-adapter-name>");
        assertThat(run.err())
                .contains(
                        "OfArtemis: the property consumerWindowSize has no effect; prefetch",
                        "user and password")
                .doesNotContain("clientID");
    }

    @Test
    void beansOfOtherInterfacesAndAdaptersAreLeftAlone() throws IOException {
        Run run = liberty(war(Base.class, OfOtherInterface.class, OfOtherAdapter.class));

        assertThat(run.exit()).isZero();
        assertThat(run.file()).doesNotContain("<jms");
        assertThat(run.err())
                .contains(
                        "OfOtherInterface: it is left alone",
                        "stays with the adapter wmq.jmsra.rar");
    }

    @Test
    void aMappedNameBecomesTheDestinationAndAnAssumedTypeIsNoted() throws IOException {
        Packed war = war(Base.class, MappedBean.class);

        assertThat(wildfly(war).overlay("WEB-INF/jboss-ejb3.xml"))
                .contains(activation("destinationLookup", "java:/jms/mapped"));
        Run run = liberty(war);
        assertThat(run.file())
                .contains(
                        "id=\"shop/Mapped\"><properties.mpreg-jms destinationRef=\"mpreg-jms.jms_2fmapped\"");
        assertThat(run.err()).contains("so it is a queue; else add --topic jms/mapped");
        assertThat(liberty(war, "--topic", "jms/mapped=a.b").file()).contains("topicName=\"a.b\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"liberty", "wildfly"})
    void theRemediesOfUnresolvedNamesResolveThem(String server) throws IOException {
        byte[] war = war(Base.class, Bare.class, Unresolved.class).bytes();
        String nameless = Unresolved.class.getName() + "/nameless";

        Run run = configure("shop.war", war, server);
        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.err())
                .contains(
                        "--listen Bare=JNDI",
                        "--queue " + nameless + "=NAME",
                        "--defined java:global/jms/elsewhere",
                        "--defined '${queue}'",
                        "MPREG-1404");

        run =
                configure(
                        "shop.war",
                        war,
                        server,
                        "--listen",
                        "Bare=jms/queue/a",
                        "--queue",
                        nameless + "=b",
                        "--topic",
                        "java:global/jms/elsewhere=c",
                        "--defined",
                        "${queue}");
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).contains("queue a\n", "queue b\n", "topic c\n");
    }

    @Test
    void libertysOwnClientServesDefinitionsOfDestinations() throws IOException {
        assertThat(liberty(war(Destinations.class)).file())
                .contains("<feature>messagingClient-3.0<");
        assertThat(folder.resolve("out/shop.war")).doesNotExist();

        assertThat(liberty(war(Destinations.class), "--queue", "java:app/jms/in=other").file())
                .doesNotContain("feature");
        assertThat(copied("shop.war", "WEB-INF/web.xml"))
                .contains("<destination-name>other<", "<destination-name>outbox<");
    }

    @Test
    void aFactorysDefinitionNeedsACopyOnLibertyThatKeepsTheRest() throws IOException {
        Packed war =
                war(OwnFactory.class)
                        .with("index.html", "hello")
                        .with(
                                "WEB-INF/web.xml",
                                "<web-app xmlns='http://java.sun.com/xml/ns/javaee' version='3.0'><display-name>Café</display-name></web-app>");

        Run run = liberty(war);

        assertThat(run.out()).contains("deploy this copy, which differs only in WEB-INF/web.xml");
        assertThat(copied("shop.war", "index.html")).isEqualTo("hello");
        assertThat(copied("shop.war", "WEB-INF/web.xml"))
                .contains(
                        "Café",
                        "version=\"6.0\"",
                        "<resource-adapter>mpreg-jms<",
                        "<name>ignoreLogins<")
                .doesNotContain("java.sun.com", "secret");
        assertThat(liberty(war, "--out", folder.toString()).err())
                .contains("would replace", "--out");
    }

    @Test
    void definitionsBecomeObjectsOfWildFlyAndTheirTextStaysText() throws IOException {
        Run run = wildfly(war(Destinations.class, OwnFactory.class));

        assertThat(run.file())
                .contains(
                        "jndi-name=\"java:/mpreg-jms/queue/inbox\"",
                        "max-pool-size=7",
                        "clientId:add(value=\"a\\\"b\\\\\\$\\${c}\\n<d>\")")
                .doesNotContain("secret");
        assertThat(run.overlay("WEB-INF/jboss-web.xml"))
                .contains(
                        ">java:app/jms/in<",
                        "<lookup-name>java:/mpreg-jms/topic/outbox<",
                        "<res-ref-name>java:app/jms/factory<");
        assertThat(run.err())
                .contains("connectors has no effect", "replaces the variables", "line break");
    }

    @Test
    void aNameStaysTextOnBothServers() throws IOException {
        Run script = wildfly(war(), "--queue", "jms/a=é\"${user.home} ");
        assertThat(script.file()).contains("queueName:add(value=\"é\\\"%24{user.home}%20\")");
        assertThat(script.err()).contains("LC_ALL=C.UTF-8");
        assertThat(liberty(war(), "--queue", "jms/a=<\"${user.home}&").file())
                .contains("queueName=\"&lt;&quot;%24{user.home}&amp;\"");
    }

    @Test
    void anEarHasItsModulesNamesAndBindings() throws IOException {
        Packed beans =
                jar(Bare.class, Billing.class, Destinations.class, OwnFactory.class)
                        .with(
                                "META-INF/ejb-jar.xml",
                                """
                                <ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'>
                                  <module-name>core</module-name>
                                  <enterprise-beans><message-driven><ejb-name>Billing</ejb-name>
                                    <activation-config><activation-config-property>%s
                                    </activation-config-property></activation-config>
                                  </message-driven></enterprise-beans>
                                </ejb-jar>"""
                                        .formatted(
                                                activation("destinationLookup", "java:app/jms/in")))
                        .with(
                                "META-INF/ibm-ejb-jar-bnd.xml",
                                """
                                <ejb-jar-bnd><message-driven name='Bare'>
                                  <jca-adapter activation-spec-binding-name='eis/bare' destination-binding-name='jms/queue/bound'/>
                                </message-driven></ejb-jar-bnd>""");
        byte[] ear =
                new Packed()
                        .with(
                                "META-INF/application.xml",
                                "<application><application-name>store</application-name><library-directory>jars</library-directory>"
                                        + "<module><ejb>beans.jar</ejb></module></application>")
                        .with("beans.jar", beans)
                        .with("unlisted.war", war(Unresolved.class))
                        .with("jars/base.jar", jar(Base.class))
                        .bytes();

        Run liberty = configure("shop.ear", ear, "liberty");
        assertThat(liberty.exit()).isZero();
        assertThat(liberty.out())
                .contains("Billing java:app/jms/in", "Bare java:/jms/queue/bound")
                .doesNotContain("orders");
        assertThat(liberty.file()).contains("id=\"store/core/Billing\"", "id=\"eis/bare\"");
        assertThat(copied("shop.ear", "beans.jar", "META-INF/ejb-jar.xml"))
                .contains(
                        "<session-type>Stateless</session-type><jms-destination><name>java:app/jms/in<",
                        "<jms-connection-factory>");
        assertThat(
                        configure("shop.ear", ear, "wildfly")
                                .overlay("beans.jar/META-INF/jboss-ejb3.xml"))
                .contains(activation("destinationLookup", "java:/jms/queue/bound"));
    }

    @Test
    void eachServerPrefersItsOwnBindingAndFallsBackOnTheOthers() throws IOException {
        String reference =
                "<resource-env-ref><resource-env-ref-name>%s</resource-env-ref-name>%s</resource-env-ref>";
        String queue = "<resource-env-ref-type>jakarta.jms.Queue</resource-env-ref-type>";
        Packed war =
                war().with("WEB-INF/web.xml", webXml(reference.formatted("a", queue)))
                        .with(
                                "WEB-INF/lib/part.jar",
                                jar().with(
                                                "META-INF/web-fragment.xml",
                                                "<web-fragment>"
                                                        + reference.formatted("b", queue)
                                                        + "</web-fragment>"))
                        .with(
                                "WEB-INF/ibm-web-bnd.xml",
                                "<web-bnd><resource-env-ref name='a' binding-name='jms/ibm'/>"
                                        + "<resource-env-ref name='b' binding-name='jms/both'/></web-bnd>")
                        .with(
                                "WEB-INF/jboss-web.xml",
                                "<jboss-web><context-root>x</context-root>"
                                        + reference.formatted(
                                                "a", "<jndi-name>java:/jms/jboss</jndi-name>")
                                        + "</jboss-web>");

        assertThat(liberty(war).out())
                .contains("queue ibm", "queue both")
                .doesNotContain("jboss", "copy");
        Run run = wildfly(war);
        assertThat(run.out()).contains("queue jboss", "queue both").doesNotContain("ibm");
        assertThat(run.overlay("WEB-INF/jboss-web.xml"))
                .contains("<context-root>x<", "<lookup-name>java:/jms/both<");
        assertThat(run.err())
                .contains("jms/ibm on the other server", "configure again whenever it changes");
    }

    @Test
    void theEntriesOfABrokerFileAreBoundAndTheFileIsEmptied() throws IOException {
        Run run =
                wildfly(
                        war(Base.class, Billing.class)
                                .with(
                                        "WEB-INF/shop-jms.xml",
                                        """
                                        <messaging-deployment xmlns='urn:jboss:messaging-activemq-deployment:1.0'><server><jms-destinations>
                                          <jms-queue name='OrderQueue'><entry name='jms/orders'/><entry name='java:jboss/exported/o'/></jms-queue>
                                        </jms-destinations></server></messaging-deployment>"""));

        assertThat(run.out())
                .contains(
                        "java:/jms/orders queue OrderQueue",
                        "java:jboss/exported/o queue OrderQueue");
        assertThat(run.overlay("WEB-INF/shop-jms.xml"))
                .contains("messaging-deployment")
                .doesNotContain("<server");
    }

    @Test
    void aDefinitionInAFragmentIsOverriddenInWebXml() throws IOException {
        String fragment =
                "<web-fragment><jms-destination><name>java:app/a</name><interface-name>jakarta.jms.Queue</interface-name></jms-destination></web-fragment>";
        Packed war =
                war().with(
                                "WEB-INF/lib/part.jar",
                                jar().with("META-INF/web-fragment.xml", fragment));

        Run run = wildfly(war);
        assertThat(run.overlay("WEB-INF/web.xml"))
                .contains("<name>queueName</name><value>a<", "MpregQueue</class-name>");
        assertThat(run.file()).doesNotContain("part.jar");
        liberty(war);
        assertThat(copied("shop.war", "WEB-INF/web.xml")).contains("<destination-name>a<");
    }

    @Test
    void aLinkThatLibertyWouldWaitForIsReplaced() throws IOException {
        String beans =
                """
    <ejb-jar><enterprise-beans><message-driven><ejb-name>Bare</ejb-name>
      <message-destination-link>In</message-destination-link></message-driven></enterprise-beans>
      <assembly-descriptor><message-destination><message-destination-name>In</message-destination-name>
        <lookup-name>jms/queue/in</lookup-name></message-destination></assembly-descriptor></ejb-jar>""";

        liberty(war(Base.class, Bare.class).with("WEB-INF/ejb-jar.xml", beans));

        assertThat(copied("shop.war", "WEB-INF/ejb-jar.xml"))
                .contains(activation("destinationLookup", "jms/queue/in"))
                .doesNotContain("message-destination-link");
    }

    @Test
    void libertyCannotRunCodeThatDeclaresOrLooksUpANameOfWildFly() throws IOException {
        Run run = liberty(war(Samples.OnlyForWildFly.class));

        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.err())
                .contains("rename it to java:global/queue/hello", "change it to JmsXA");
        assertThat(wildfly(war(Samples.OnlyForWildFly.class)).exit()).isZero();
    }

    @Test
    void libertyGetsTheActivationPropertiesOfWildFlysDescriptor() throws IOException {
        String beans =
                "<ejb-jar><enterprise-beans><message-driven><ejb-name>Billing</ejb-name><activation-config><activation-config-property>%s</activation-config-property></activation-config></message-driven></enterprise-beans></ejb-jar>"
                        .formatted(activation("messageSelector", "a &lt; 1"));

        liberty(war(Base.class, Billing.class).with("WEB-INF/jboss-ejb3.xml", beans));

        assertThat(copied("shop.war", "WEB-INF/ejb-jar.xml"))
                .contains(activation("messageSelector", "a &lt; 1"));
    }

    @Test
    void aCompleteDescriptorHidesAnnotations() throws IOException {
        Run run =
                liberty(
                        war(Base.class, Billing.class, Unresolved.class)
                                .with("WEB-INF/web.xml", "<web-app metadata-complete='true'/>"));

        assertThat(run.exit()).isZero();
        assertThat(run.out()).contains("declares no bean");
    }

    @Test
    void objectMessagesMayHaveTheApplicationsOwnClassesOnly() throws IOException {
        Packed war =
                war(Receiver.class, Base.class, Billing.class)
                        .with("WEB-INF/lib/model.jar", jar(Order.class))
                        .with("WEB-INF/lib/other.jar", jar(org.opentest4j.ValueWrapper.class));

        Run run = liberty(war);
        assertThat(run.err()).contains("ObjectMessage", "and io.mpreg.cli.jms.*;");
        assertThat(run.file())
                .contains(
                        "Billing\"><properties.mpreg-jms objectFilter=\"io.mpreg.cli.jms.*\"",
                        "<resourceAdapter id=\"mpreg-jms\"><properties.mpreg-jms objectFilter=");
        assertThat(wildfly(war, "--object-filter", "a.b.**").file())
                .contains(
                        "objectFilter:add(value=\"a.b.**\")",
                        "objectFilter:add(value=$present;a.b.**)");
        assertThat(liberty(war(TextReceiver.class, Order.class)).file())
                .doesNotContain("objectFilter");
    }

    @Test
    void namesThatClashOrMergeAreReported() throws IOException {
        assertThat(liberty(war(Sender.class), "--topic", "jms/orders").err())
                .contains("a queue by " + SENDER, "a topic by an option");
        assertThat(wildfly(war(Sender.class, ForWildFly.class)).err())
                .contains("it is the queue orders, like");
    }

    @Test
    void jsonIsOneDocument() throws IOException {
        Run run = liberty(war(Base.class, Billing.class), "--json");

        assertThat(run.out())
                .hasLineCount(1)
                .contains(
                        "\"beans\":[{\"bean\":\"Billing\",\"jndi\":\"java:/jms/orders\"}]",
                        "\"unresolved\":[]");
        assertThat(run.err()).isEmpty();
    }

    @Test
    void theKnownPropertiesAreThoseOfTheAdapter() throws IOException {
        String adapter =
                Files.readString(Path.of("../../mpreg-api/rar/src/main/rar/META-INF/ra.xml"));

        assertThat(properties(adapter, "activationspec"))
                .containsExactlyInAnyOrderElementsOf(AdapterOptions.ACTIVATION);
        assertThat(properties(adapter, "connection-definition"))
                .containsExactlyInAnyOrderElementsOf(AdapterOptions.FACTORY);
    }

    private static List<String> properties(String adapter, String tag) {
        return Pattern.compile("<config-property-name>(\\w+)")
                .matcher(
                        adapter.substring(
                                adapter.indexOf("<" + tag + ">"),
                                adapter.indexOf("</" + tag + ">")))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static String activation(String name, String value) {
        return "<activation-config-property-name>%s</activation-config-property-name><activation-config-property-value>%s</activation-config-property-value>"
                .formatted(name, value);
    }

    @Test
    void anApplicationClientMayDefineTheDestinations() throws IOException {
        byte[] ear =
                new Packed()
                        .with(
                                "META-INF/application.xml",
                                "<application><module><ejb>beans.jar</ejb></module><module><java>client.jar</java></module></application>")
                        .with("beans.jar", jar(Inbound.class))
                        .with("client.jar", jar(Client.class))
                        .bytes();

        Run run = configure("shop.ear", ear, "liberty");

        assertThat(run.exit()).as(run.err()).isZero();
        assertThat(run.file()).contains("inbox");
    }

    @MessageDriven(
            activationConfig =
                    @ActivationConfigProperty(
                            propertyName = "destinationLookup",
                            propertyValue = "java:app/jms/in"))
    static class Inbound implements MessageListener {
        @Override
        public void onMessage(Message message) {}
    }

    @JMSDestinationDefinition(
            name = "java:app/jms/in",
            interfaceName = "jakarta.jms.Topic",
            destinationName = "inbox")
    static class Client {}
}
