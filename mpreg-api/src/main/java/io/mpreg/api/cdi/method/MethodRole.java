package io.mpreg.api.cdi.method;

import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import java.lang.annotation.Annotation;

/** The kinds of annotated methods, in the order of the start line. */
enum MethodRole {
    SUBSCRIBER("subscriber", MpregSubscribe.class),
    OBSERVER("observer", OnTopic.class),
    FUNCTION("function", MpregFunction.class),
    CONSUMER("consumer", MpregConsumer.class),
    STREAM_CONSUMER("stream consumer", MpregConsumer.class),
    GROUPED_SUBSCRIBER("grouped subscriber", MpregSubscribe.class),
    SHARED_SUBSCRIBER("shared subscriber", MpregSubscribe.class);

    private final String noun;
    private final Class<? extends Annotation> annotation;

    MethodRole(String noun, Class<? extends Annotation> annotation) {
        this.noun = noun;
        this.annotation = annotation;
    }

    String noun() {
        return noun;
    }

    Class<? extends Annotation> annotation() {
        return annotation;
    }

    /** Returns whether one message calls the method in each instance of its application. */
    boolean runsOnEveryNode() {
        return this == SUBSCRIBER || this == OBSERVER;
    }
}
