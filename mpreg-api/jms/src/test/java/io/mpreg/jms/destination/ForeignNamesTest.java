package io.mpreg.jms.destination;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForeignNamesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            queue://orders | false | URI
            orders?consumer.exclusive=true | false | options
            a,b | false | composite
            news::audit | true | fully qualified
            jms.queue.orders | false | prefix
            ActiveMQ.Advisory.Queue | true | management
            Consumer.A.VirtualTopic.Orders | false | virtual topic
            orders.* | false | each queue
            DLQ | false | dead letters
            prices.> | true | write #
            stock//. | true | Liberty
            """)
    void aNameOfAnotherBrokerIsExplained(String name, boolean topic, String meaning) {
        assertThat(ForeignNames.meaning(name, topic).orElseThrow()).contains(meaning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders.*", "orders.#", "jms/news", "java:/jms/news", "why?"})
    void anOrdinaryTopicIsNot(String name) {
        assertThat(ForeignNames.meaning(name, true)).isEmpty();
    }
}
