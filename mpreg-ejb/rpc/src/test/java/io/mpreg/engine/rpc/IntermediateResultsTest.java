package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.LevelResult;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.ResultForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Intermediate results must not grow quadratically with the number of levels. */
class IntermediateResultsTest {

    private static RpcResult chain(int length, Object first) {
        List<Command> commands = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            Object argument = i == 0 ? first : Ref.to("c" + (i - 1));
            commands.add(Command.of("c" + i, "mpreg.echo", argument));
        }
        return new RpcFixture(1).run(RpcRequest.of(commands).intermediate(true));
    }

    private static List<Fields> levels(byte[] reply) {
        return Fields.of(Json.parse(reply)).objects("intermediate");
    }

    @Test
    void largeResultsStandInTheReplyOnceAndInIntermediateUpToABound() {
        RpcResult result = chain(45, "x".repeat(100_000));
        byte[] reply = Json.write(ResultForm.of(result));
        assertThat(reply.length).isBetween(4_500_000, 4_500_000 + (2 << 20) + 20_000);
        List<Fields> levels = levels(reply);
        assertThat(levels.get(0).has("truncated") || levels.get(0).has("omitted")).isFalse();
        assertThat(levels.get(44).flag("truncated")).isTrue();
        assertThat(levels.get(44).texts("omitted")).containsExactly("c44");
        same(result, reply);
    }

    @Test
    void aLongChainTakesNoMoreThanItsResults() {
        RpcResult result = chain(1000, 7);
        byte[] reply = Json.write(ResultForm.of(result));
        assertThat(reply.length).isLessThan(2 << 20);
        same(result, reply);
    }

    /*
     * Checks that the Java client restores the values that the reply omitted.
     */
    private static void same(RpcResult result, byte[] reply) {
        RpcResult read = new ResultForm(Codecs.plain()).result(Fields.of(Json.parse(reply)));
        assertThat(read.intermediate()).hasSameSizeAs(result.intermediate());
        for (int i = 0; i < read.intermediate().size(); i += 11) {
            LevelResult level = read.intermediate().get(i);
            assertThat(level.accumulated().keySet())
                    .hasSize(i + 1)
                    .isEqualTo(result.intermediate().get(i).accumulated().keySet());
            assertThat(level.results()).hasSize(1).containsOnlyKeys("c" + i);
            assertThat(level.accumulated().get("c" + i)).hasToString(text(result, i));
            assertThat(level.accumulated().get("c" + (i + 1))).isNull();
            assertThat(level.completedLevels()).isEqualTo(i + 1);
        }
    }

    private static String text(RpcResult result, int level) {
        Map<String, ?> results = result.intermediate().get(level).results();
        return results.get("c" + level).toString();
    }
}
