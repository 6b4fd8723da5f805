package io.mpreg.reactive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.reactive.IncomingSettings.FailureStrategy;
import io.mpreg.reactive.IncomingSettings.FromQueue;
import io.mpreg.reactive.IncomingSettings.FromTopics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The attributes of channels. */
class AttributesTest {

    private static IncomingSettings incoming(String... lines) {
        return IncomingSettings.read(
                ChannelConfig.of("orders", lines), name -> Set.of(CharSequence.class));
    }

    private static OutgoingSettings outgoing(String... lines) {
        return OutgoingSettings.read(ChannelConfig.of("orders", lines));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    prefech=1                          | prefech is not known
                    all:prefech=1                      | prefech is not known
                    env:PREFECH=1                      | PREFECH is not known
                    guarantee=at-least-once            | guarantee is not known
                    url=ws://127.0.0.1/mpreg/ws        | set mpreg.client.url
                    queue=a;topic=b                    | queue and topic are both set
                    queue=a b                          | queue = 'a b' is wrong
                    topic=                             | topic is empty
                    topic=${missing}                   | cannot be expanded
                    topic=a,,b                         | topic = '' is wrong
                    topic=a;durable=x*                 | durable = 'x*' is wrong
                    topic=a;durable=x;group=g          | group contradicts durable
                    topic=a;durable=x;on-slow=block    | on-slow needs a topic without durable
                    topic=a;durable=x;from=first       | from needs a stream
                    topic=a;from=first                 | from needs a stream
                    topic=a;failure-strategy=retry     | failure-strategy needs a queue
                    topic=a;concurrency=2              | set group or durable
                    durable=x                          | durable needs a topic
                    group.id=x                         | group.id needs a topic
                    topic=a;value.deserializer=x       | Keep group.id, or set durable
                    prefetch=0                         | from 1 to 1024
                    prefetch=99999999999               | from 1 to 1024
                    failure-strategy=fail              | one of retry, dead-letter
                    payload-type=no.Such               | no such class
                    payload-type=java.lang.Long        | a consumer takes java.lang.CharSequence
                    """)
    void aWrongIncomingAttributeIsRefusedByName(String lines, String message) {
        assertThatThrownBy(() -> incoming(lines.split(";", -1)))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContainingAll("incoming channel 'orders'", message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    prefetch=1                 | prefetch is not known
                    queue=a;topic=b            | queue and topic are both set
                    topic=a.#                  | topic = 'a.#' is wrong
                    guarantee=twice            | one of fire-and-forget, at-least-once
                    max-wait=30                | such as 30s
                    max-inflight-messages=-1   | from 1 to 65535
                    """)
    void aWrongOutgoingAttributeIsRefusedByName(String lines, String message) {
        assertThatThrownBy(() -> outgoing(lines.split(";", -1)))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContainingAll("outgoing channel 'orders'", message);
    }

    @Test
    void otherSpellingsAndBlanksAct() {
        FromQueue origin =
                (FromQueue) incoming("failureStrategy= DEAD_LETTER ", "env:QUEUE=work ").origin();

        assertThat(origin.onFailure()).isEqualTo(FailureStrategy.DEAD_LETTER);
        assertThat(origin.consumer().queue()).isEqualTo("work");
        assertThat(outgoing("env:MAX_WAIT=2m").maxWait()).contains(Duration.ofMinutes(2));
    }

    @Test
    void theVariablesOfAChannelWithALongerNameAreNotThisChannels() {
        FromQueue origin = (FromQueue) incoming("env:IN_QUEUE=work").origin();

        assertThat(origin.consumer().queue()).isEqualTo("orders");
    }

    @Test
    void defaultsOfTheConnectorActWhereTheyCan() {
        IncomingSettings settings =
                incoming(
                        "all:prefetch=7",
                        "all:max-wait=1s",
                        "all:failure-strategy=retry",
                        "all:queue=q",
                        "topic=a");

        assertThat(settings.prefetch()).isEqualTo(7);
        assertThat(settings.origin()).isInstanceOf(FromTopics.class);
    }

    @Test
    void anAmbiguousPayloadTypeHasToBeNamed() {
        var config = ChannelConfig.of("orders");

        assertThatThrownBy(
                        () ->
                                IncomingSettings.read(
                                        config, name -> Set.of(String.class, Long.class)))
                .hasMessageContaining("payload-type");
        assertThatThrownBy(
                        () ->
                                IncomingSettings.read(
                                        config, name -> Set.of(List.class.getTypeParameters()[0])))
                .hasMessageContaining("payload-type");
        assertThat(incoming("payload-type=java.lang.String").type()).isEqualTo(String.class);
    }

    @Test
    void theManualHasEveryAttribute() throws Exception {
        String page = Files.readString(Path.of("../../docs/how-to/reactive-messaging.md"));

        assertThat(Stream.concat(Attributes.INCOMING.stream(), Attributes.OUTGOING.stream()))
                .allMatch(name -> page.contains("| `" + name + "` |"));
    }

    @Test
    void aGroupOfKafkaKeepsTheMessagesOfEachTopicInAQueue() {
        var origin =
                (IncomingSettings.FromQueue)
                        incoming("topic=system.load", "group.id=my shop").origin();

        assertThat(origin.binding())
                .contains(QueueBinding.of("my%20shop@system.load", "system.load").all(true));
    }

    @Test
    void aDefaultThatIsWrittenDownChangesNothing() {
        assertThat(outgoing("max-wait=unlimited", "max-inflight-messages=1024"))
                .isEqualTo(outgoing());
        assertThat(incoming("prefetch=256", "failure-strategy=retry")).isEqualTo(incoming());
    }
}
