package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.rpc.ScriptedOutbox;
import io.mpreg.wire.monitor.OutboxBacklog;
import io.mpreg.wire.monitor.OutboxBacklog.Row;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time-outs that an outbox holds, and those that it does not. */
@Tag("slow")
class OutboxHoldTest extends ClusterFixture {
    private static final Duration TIME = Duration.ofSeconds(10);
    private static final long OLD = 900_000;
    private static final List<Row> FULL =
            IntStream.range(0, OutboxBacklog.MAX_ROWS)
                    .mapToObj(n -> new Row("CALL x" + n, OLD))
                    .toList();

    OutboxHoldTest() {
        edition = "0.5";
    }

    private void await(String id) {
        submit("c", id, echo("paid", Ref.signal("paid").within(TIME)));
    }

    private void report(String application, boolean last, Row... rows) {
        ((OutboxBacklog.Receiver) lab.application("a").monitor())
                .backlog(new OutboxBacklog(application, 0, List.of(rows), last));
    }

    private void reportFor(int seconds, Row... rows) {
        for (int passed = 0; passed < seconds; passed += 5) {
            report("shop", false, rows);
            lab.pass(5_000);
        }
    }

    private List<String> open(String... ids) {
        return Stream.of(ids).filter(id -> !status(id).state().isFinal()).toList();
    }

    @ParameterizedTest
    @CsvSource({"0.4, 1", "0.5, 3"})
    void aRowHoldsOnlyItsOwnWaitAndOnlyUpToTheLimit(String release, String replicas) {
        edition = release;
        start("mpreg.queue.replicas", replicas, "mpreg.rpc.outbox-wait", "100s");
        List.of("w", "w2").forEach(this::await);
        submit("c", "e", echo("paid", Ref.event("paid.*").within(TIME)));
        submit("c", "e2", echo("paid", Ref.event("billed.*").within(TIME)));
        Row[] rows = {
            new Row("CALL w", OLD), new Row("PUBLISH paid.7", OLD), new Row("CALL w2", 0)
        };

        reportFor(80, rows);
        assertThat(open("w", "w2", "e", "e2")).containsExactly("w", "e");
        assertThat(status("e").info().stuck()).isTrue();
        assertThat(status("w").reason()).contains("application 'shop' has yet to relay");

        reportFor(60, rows);
        assertThat(open("w", "e")).isEmpty();
    }

    @Test
    void aFullListHoldsEveryWaitIfItsOutboxAnswersNoSearch() {
        start();
        await("w");
        reportFor(60, FULL.toArray(Row[]::new));
        reportFor(30, new Row("CALL", OLD));
        assertThat(open("w")).isNotEmpty();
        reportFor(65);
        assertThat(open("w")).isEmpty();
    }

    @Test
    void ofManyWaitsAFullListHoldsOnlyThoseThatItsOutboxFinds() {
        start();
        report("shop", false);
        String[] ids = IntStream.range(0, 1200).mapToObj(n -> "w" + n).toArray(String[]::new);
        for (String id : ids) {
            rpc("c").submitAsync(
                            RpcRequest.inOrder(echo("paid", Ref.signal("paid").within(TIME)))
                                    .requestId(id));
        }
        OutboxBacklog.Receiver node = (OutboxBacklog.Receiver) lab.application("a").monitor();
        for (int reports = 0; reports < 7; reports++) {
            node.backlog(new OutboxBacklog("shop", 0, FULL, false, true, false));
            ScriptedOutbox.poll(node, "shop", Set.of("CALL w7", "CALL w1199"));
            lab.pass(5_000);
        }
        assertThat(open(ids)).containsExactly("w7", "w1199");
    }

    @Test
    void anApplicationThatIsGoneIsNamedAndThenForgotten() {
        start("mpreg.rpc.outbox-wait", "100s");
        report("shop", false);
        await("w");
        edition = "0.4";
        await("older");
        edition = "0.5";
        lab.pass(80_000);
        assertThat(open("w", "older")).containsExactly("w");
        assertThat(status("w").reason()).contains("application 'shop' has not reported");

        lab.pass(60_000);
        await("later");
        lab.pass(11_000);
        assertThat(open("w", "later")).isEmpty();
    }

    @Test
    void aStoppedApplicationGetsTimeOnlyIfTheNodeHasMissedTheEnd() {
        start();
        report("shop", true);
        await("w");
        lab.pass(11_000);
        assertThat(open("w")).isEmpty();

        await("missed");
        lab.cutPower("c");
        lab.pass(15_000);
        lab.start("c").pass(20_000);
        assertThat(open("missed")).isNotEmpty();
        lab.pass(60_000);
        assertThat(open("missed")).isEmpty();
    }

    @Test
    void reportsAreBoundedAndAStoppedApplicationMakesRoom() {
        start();
        assertThatThrownBy(() -> report("shop", false, new Row("CALL w", -1)))
                .hasMessageStartingWith("ageMs");
        IntStream.range(0, 200).forEach(n -> report("shop" + n, n == 0));
        lab.pass(5_000);
        assertThatThrownBy(() -> report("new", false)).hasMessageContaining("200 outboxes");
        lab.pass(1_000);
        report("new", false);
    }
}
