package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A subscription with the messages that it got. */
final class Heard {
    final List<Message<Payload>> messages = Collections.synchronizedList(new ArrayList<>());
    final Subscription subscription;

    Heard(TopicClient client, SubscriptionSpec spec) {
        subscription = client.<Payload>subscribe(spec, Payload.class, messages::add);
    }

    List<Integer> numbers() {
        return List.copyOf(messages).stream()
                .map(message -> Integer.valueOf(message.body().text()))
                .toList();
    }

    static List<Integer> together(List<Heard> all) {
        return all.stream().flatMap(one -> one.numbers().stream()).sorted().toList();
    }
}
