package io.mpreg.engine.pubsub.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import java.nio.ByteBuffer;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Earlier releases have stored these bytes. */
class DurableNameFormatTest {
    private static final String PLAIN =
            "{'name':'app/n','durable':'n','patterns':['b.#','a'],'filter':{},'onSlow':'DROP_OLDEST'}";
    private static final SubscriptionSpec SPEC =
            SubscriptionSpec.of("b.#", "a")
                    .durable("n")
                    .persistent(true)
                    .onSlow(SlowConsumerPolicy.DROP_OLDEST);

    private static DurableNameFormat read(String json) {
        return DurableNameFormat.read(ByteBuffer.wrap(json.replace('\'', '"').getBytes(UTF_8)));
    }

    private static void check(String json, SubscriptionSpec spec) {

        assertThat(read(json).name()).isEqualTo("app/n");
        assertThat(read(json).spec()).isEqualTo(spec);
    }

    @Test
    void aStoredNameIsRead() {
        check(PLAIN, SPEC);
        check(
                "{'name':'app/n','durable':'n','patterns':['b.#','a'],'filter':{'k':'v'},'onSlow':'BLOCK','keyHeader':'h'}",
                SPEC.filter(Map.of("k", "v")).onSlow(SlowConsumerPolicy.BLOCK).keyHeader("h"));
    }

    @Test
    void aRecordThatLacksAFieldIsRefused() {
        for (String field : new String[] {"name", "durable", "patterns", "filter", "onSlow"}) {
            assertThatThrownBy(() -> read(PLAIN.replace("'" + field + "'", "'other'")))
                    .hasMessageContaining(field);
        }
    }
}
