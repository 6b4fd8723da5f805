package io.mpreg.jms.jndi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.destination.MpregQueue;
import io.mpreg.jms.destination.MpregTopic;
import java.io.StringReader;
import java.net.URL;
import java.util.List;
import java.util.Properties;
import javax.naming.ConfigurationException;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NameNotFoundException;
import javax.naming.OperationNotSupportedException;
import javax.naming.spi.NamingManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("BanJNDI")
class JndiTest {
    private static final String URL = "java.naming.provider.url = ws://127.0.0.1:1/mpreg/ws \n";

    private static Context context(String file) throws Exception {
        Properties keys = new Properties();
        keys.load(new StringReader(file));
        keys.setProperty(
                Context.INITIAL_CONTEXT_FACTORY, MpregInitialContextFactory.class.getName());
        return new InitialContext(keys);
    }

    @Test
    void theNamesOfOtherBrokersAreFound() throws Exception {
        Context context =
                context(
                        URL
                                + "queue.queue/in=orders \ntopic.News=news\nconnectionFactoryNames=a, shop");

        for (String name : List.of("queue/in", "jms/queue/orders", "dynamicQueues/orders")) {
            assertThat(context.lookup(name)).isEqualTo(new MpregQueue("orders"));
        }
        for (String name : List.of("News", "java:/jms/topic/news", "dynamicTopics/news")) {
            assertThat(context.lookup(name)).isEqualTo(new MpregTopic("news"));
        }
        for (String name : List.of("jms/RemoteConnectionFactory", "shop")) {
            assertThat(context.lookup(name)).isInstanceOf(MpregConnectionFactory.class);
        }
        assertThatThrownBy(() -> context.lookup("jms/orders"))
                .isInstanceOf(NameNotFoundException.class);
        assertThatThrownBy(() -> context.bind("a", "b"))
                .isInstanceOf(OperationNotSupportedException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.naming.provider.url=",
                "java.naming.provider.url=remote+http://127.0.0.1:1",
                "mpreg.prefetch=many",
                "mpreg.clientID=a",
                "mpreg.createQueues=nope"
            })
    void aWrongLineIsNamed(String line) {
        assertThatThrownBy(() -> context(URL + line).lookup("ConnectionFactory"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(line.substring(0, line.indexOf('=')));
    }

    @Test
    void aFactoryComesBackFromItsReference() throws Exception {
        MpregConnectionFactory factory = new MpregConnectionFactory();

        assertThat(NamingManager.getObjectInstance(factory.getReference(), null, null, null))
                .isSameAs(factory);
    }
}
