package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.node.ThreadedNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The kept result of a function was not found by a client whose language writes the same arguments
 * in another way.
 */
class SameArgumentsSameResultTest {

    @Test
    void argumentsCountByWhatTheySay(@TempDir Path data) {
        try (ThreadedNode node = new ThreadedNode(data)) {
            MpregClient client = node.node.client("test", Codecs.plain());
            AtomicInteger runs = new AtomicInteger();
            client.rpc()
                    .register(
                            FunctionSpec.named("price").cacheable(Duration.ofHours(1)),
                            context -> runs.incrementAndGet());
            for (String argument :
                    List.of(
                            "{\"id\":1,\"rate\":0}",
                            "{ \"rate\": -0.0, \"id\": 1.0 }",
                            "{\"id\":1e0,\"r\\u0061te\":0.00}")) {
                client.rpc()
                        .execute(
                                RpcRequest.of(Command.of("a", "price", Payload.json(argument)))
                                        .cacheable(true));
            }
            assertThat(runs).hasValue(1);
        }
    }
}
