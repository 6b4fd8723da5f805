package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.spi.InvalidationTrigger;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.test.MpregTest;
import org.junit.jupiter.api.Test;

/** A rule triggered by the end of a command fired only if a caller had requested progress. */
class CommandsInvalidateTest {

    private static InvalidationTrigger on(String pattern) {
        return new InvalidationTrigger(TopicPattern.of(pattern), "r", Invalidation.pattern("#"));
    }

    @Test
    @MpregTest(config = "mpreg.cache.invalidate-on=mpreg.rpc.command.*.completed r pattern #")
    void anEndInvalidatesWithoutProgress(MpregClient client) {
        client.cache("r").put("k", 1);
        client.rpc().execute(RpcRequest.of(Command.of("a", "mpreg.echo", 1)));
        assertThat(client.cache("r").contains("k")).isFalse();
    }

    @Test
    void onlyCommandPatternsEnableCommandEvents() {
        assertThat(on("mpreg.rpc.command.*.completed").isOfCommands()).isTrue();
        assertThat(on("mpreg.rpc.command.r1:price.failed").isOfCommands()).isTrue();
        assertThat(on("mpreg.rpc.#").isOfCommands()).isTrue();
        assertThat(on("mpreg.queue.orders.completed").isOfCommands()).isFalse();
        assertThat(on("catalog.changed.#").isOfCommands()).isFalse();
    }
}
