package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import java.sql.Connection;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The searches beside a backlog of held rows. */
@ParameterizedClass
@ValueSource(strings = {"h2", "derby", "postgresql", "mariadb"})
@Tag("external")
class BacklogIndexTest extends OutboxFixture {

    private static final int HELD = 900;

    BacklogIndexTest(String product) {
        super(product);
    }

    @BeforeEach
    void refuse() {
        node.refusals.put("full", ErrorCode.LIMIT_REACHED);
    }

    private void passSeconds() {
        IntStream.range(0, 6).forEach(second -> drainLater(relay));
    }

    private void holdRows() {
        writeAtOnce(table, "full", IntStream.range(0, HELD));
        passSeconds();
    }

    private void writeKeyed(OutboxTable writer, String queue, String value) {
        write(writer, operations.send(queue, QueueMessage.of(value).orderingKey("k")));
    }

    /* Any search that passed over the held rows would find the edited one, and put it first. */
    private void assertThatSearchesSkipTheHeldRows() throws Exception {
        server.sql(
                "UPDATE MPREG_OUTBOX SET DESTINATION = 'SEND q', ATTEMPTS = 0 WHERE DESTINATION = 'SEND edited'");
        node.refusals.remove("edited");
        writeKeyed(table, "q", "healthy");
        drain(relay);
        assertThat(node.delivered).singleElement().asString().contains("healthy");

        passSeconds();
        assertThat(node.delivered).hasSize(2);
    }

    @Test
    void searchesSkipTheRowsOfAFullQueue() throws Exception {
        node.refusals.put("edited", ErrorCode.LIMIT_REACHED);
        writeKeyed(table, "edited", "old");
        holdRows();

        assertThatSearchesSkipTheHeldRows();
    }

    @Test
    void searchesSkipTheRowsOfManyWorkflows() throws Exception {
        node.refusals.put("edited", ErrorCode.LIMIT_REACHED);
        writeKeyed(table, "edited", "old");
        IntStream.range(0, HELD).forEach(i -> node.refusals.put("w" + i, ErrorCode.UNAVAILABLE));
        writeAtOnce(
                table,
                IntStream.range(0, HELD)
                        .mapToObj(
                                i ->
                                        operations.call(
                                                RpcRequest.of(Command.of("pay", "pay"))
                                                        .requestId("w" + i))));
        passSeconds();

        assertThatSearchesSkipTheHeldRows();
    }

    @Test
    void aRowThatCommitsLateKeepsItsPlace() throws Exception {
        write(table, "full", -1);
        assumeFalse(database.dialect() == Dialect.DERBY, "Derby's searches wait for the commit");
        try (Connection slow = server.connect()) {
            slow.setAutoCommit(false);
            table.insert(slow, caller, operations.send("q", QueueMessage.of(1)));
            holdRows();
            slow.commit();
        }

        write(table, "q", 2);
        drain(relay);

        assertThat(node.delivered).containsExactly("q 1", "q 2");
    }

    @Test
    void aKeyWaitsForAnotherServersRowAmongTheHeldOnes() {
        OutboxTable other = table("shop", "there");
        writeKeyed(other, "q", "first");
        holdRows();

        writeKeyed(table, "q", "second");
        drain(relay);
        assertThat(node.delivered).isEmpty();

        now.addAndGet(PAST_TAKEOVER_MS);
        drain(relay);
        assertThat(node.delivered).hasSize(2).first().asString().contains("first");
    }

    @Test
    void heldRowsGoInTheirOrderWhenThereIsRoom() {
        holdRows();

        node.refusals.clear();
        drainLater(relay);

        assertThat(node.delivered)
                .containsExactlyElementsOf(
                        IntStream.range(0, HELD).mapToObj(i -> "full " + i).toList());
    }

    @Test
    void aTableWhoseNumbersBeginAgainHidesNoRow() throws Exception {
        holdRows();
        server.sql("DROP TABLE MPREG_OUTBOX");
        server.sql(database.dialect().create("MPREG_OUTBOX").get(0));
        write(table, "q", 1);
        drainLater(relay);

        write(table, "other", 2);
        drain(relay);

        assertThat(node.delivered).containsExactly("q 1", "other 2");
    }
}
