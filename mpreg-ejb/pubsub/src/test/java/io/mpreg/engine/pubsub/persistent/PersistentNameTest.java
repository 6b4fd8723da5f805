package io.mpreg.engine.pubsub.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.name.NameGrammar;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PersistentNameTest {

    private static final List<String> TEXTS =
            List.of(
                    "a",
                    "A",
                    "a b",
                    "a-b",
                    "a.b",
                    "a%2Eb",
                    "a%20b",
                    ".",
                    "%",
                    "*",
                    "#",
                    "a\nb",
                    "a.n1",
                    "anonymous",
                    "user-a",
                    "\u00e9",
                    "e\u0301",
                    "नमस्ते",
                    "订单",
                    "😀",
                    "𠀀".repeat(64),
                    "订".repeat(50),
                    "订".repeat(80),
                    "e\u0301".repeat(85),
                    "x".repeat(80),
                    "x".repeat(256),
                    "x".repeat(255) + "y",
                    ".".repeat(256));

    @Test
    void eachNameOfEachOwnerHasValidQueuesOfItsOwn() {
        List<String> owners = new ArrayList<>(List.of(""));
        TEXTS.forEach(text -> owners.addAll(List.of("user " + text, "app " + text)));
        List<String> queues = new ArrayList<>();
        for (String owner : owners) {
            for (String text : TEXTS) {
                PersistentName name = new PersistentName(owner, text);
                queues.add(name.queue());
                queues.add(name.queue("n1", 1));
                queues.add(name.queue("n".repeat(38), 2));
                queues.add(name.queue("host.example".repeat(9), 1));
            }
        }
        queues.forEach(NameGrammar::checkQueue);
        queues.forEach(TopicName::of);
        assertThat(queues).doesNotHaveDuplicates();
    }

    @Test
    void theNamesOfStoredQueuesStay() {
        assertThat(new PersistentName("", "a.b").queue())
                .isEqualTo("mpreg.durable.anonymous.a%2Eb");
        assertThat(new PersistentName("user ann lee", "billing").queue("n1", 2))
                .isEqualTo("mpreg.durable.user-ann%20lee.billing.n1-2");
        assertThat(new PersistentName("app shop", "x".repeat(81)).queue())
                .isEqualTo("mpreg.durable.app-shop.%sha256=4d1f7bb876c6aae013f06a7430b8c654");
    }
}
