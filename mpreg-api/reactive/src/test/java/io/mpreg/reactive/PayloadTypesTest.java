package io.mpreg.reactive;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.streams.operators.ProcessorBuilder;
import org.eclipse.microprofile.reactive.streams.operators.PublisherBuilder;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;

/** The payload types that the signatures of the specification ask for. */
class PayloadTypesTest {

    public static class Base<A, T> {
        @Incoming("inherited")
        public void inherited(Message<T> message) {}
    }

    @Dependent
    public static class Consumers extends Base<String, Double> {

        @Inject
        @Channel("injected")
        public Publisher<Message<Short>> injected;

        @Produces
        @Channel("")
        public static Publisher<Message<Short>> produced;

        @Incoming("payload")
        public void payload(byte[] payload) {}

        @Incoming("message")
        public void message(Message<List<String>> message) {}

        @Incoming("stream")
        public void stream(PublisherBuilder<? extends Message<? extends Number>> stream) {}

        @Incoming("subscriber")
        public Subscriber<Long> subscriber() {
            return null;
        }

        @Incoming("processor")
        public ProcessorBuilder<Message<Integer>, Message<String>> processor() {
            return null;
        }
    }

    @Test
    void everyShapeOfAConsumerNamesItsType() {
        try (ApplicationRig rig = new ApplicationRig(Consumers.class)) {
            PayloadTypes types = rig.bean(PayloadTypes.class);

            Map.of(
                            "inherited", "java.lang.Double",
                            "injected", "java.lang.Short",
                            "payload", "byte[]",
                            "message", "java.util.List<java.lang.String>",
                            "stream", "java.lang.Number",
                            "subscriber", "java.lang.Long",
                            "processor", "java.lang.Integer")
                    .forEach(
                            (channel, type) ->
                                    assertThat(types.of(channel))
                                            .map(Type::getTypeName)
                                            .containsExactly(type));
        }
    }
}
