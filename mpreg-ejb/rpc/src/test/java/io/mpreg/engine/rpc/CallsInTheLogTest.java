package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/** A line break in a request id must not start a new log line. */
class CallsInTheLogTest {

    private static final class Lines extends Handler {

        private final List<String> texts = new ArrayList<>();

        @Override
        public void publish(LogRecord line) {
            texts.add(line.getMessage() + " " + line.getThrown());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    @Test
    void aFailureIsLoggedOnOneLine() {
        Lines lines = new Lines();
        Logger log = Logger.getLogger("io.mpreg.engine.rpc");
        log.addHandler(lines);
        try {
            RpcFixture fixture = new RpcFixture(1);
            fixture.client.register(
                    FunctionSpec.named("f"),
                    call -> {
                        throw new IllegalStateException("no\n" + call.arg(0, String.class));
                    });
            fixture.run(RpcRequest.of(Command.of("a", "f", "[ERROR] x")).requestId("r\n[ERROR] y"));
        } finally {
            log.removeHandler(lines);
        }
        assertThat(lines.texts).hasSize(1);
        assertThat(lines.texts.get(0)).doesNotContain("\n").contains("r\\n[ERROR] y", "no\\n");
    }
}
