package io.mpreg.engine.issues;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.ejb.executor.ServerPlatform;
import io.mpreg.ejb.executor.WorkerSettings;
import io.mpreg.engine.cache.CacheTestSettings;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.spi.InvalidationTrigger;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.node.NodeIdentity;
import io.mpreg.engine.node.NodeSettings;
import io.mpreg.engine.topic.TopicPattern;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rule triggered by the end of a command fired only if a caller had requested progress. */
class CommandsInvalidateTest {

    @TempDir Path data;

    private static InvalidationTrigger on(String pattern) {
        return new InvalidationTrigger(TopicPattern.of(pattern), "r", Invalidation.pattern("#"));
    }

    @Test
    void anEndInvalidatesWithoutProgress() {
        NodeSettings all = NodeSettings.defaults(new NodeIdentity("n", "c"), data);
        NodeSettings settings =
                new NodeSettings(
                        all.identity(),
                        all.data(),
                        all.memory(),
                        all.gate(),
                        all.router(),
                        all.rpc(),
                        all.pubSub(),
                        all.queue(),
                        all.journal(),
                        CacheTestSettings.triggers(on("mpreg.rpc.command.*.completed")),
                        all.monitor(),
                        all.session());
        ServerPlatform platform = new ServerPlatform(WorkerSettings.defaults(), Thread::new);
        try (LocalNode node = LocalNode.start(settings, platform.platform())) {
            MpregClient client = node.client("test", Codecs.plain());
            client.cache("r").put("k", 1);
            client.rpc().execute(RpcRequest.of(Command.of("a", "mpreg.echo", 1)));
            assertThat(client.cache("r").contains("k")).isFalse();
        } finally {
            platform.close();
        }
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
