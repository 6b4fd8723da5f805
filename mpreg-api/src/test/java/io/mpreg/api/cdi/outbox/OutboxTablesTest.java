package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.fake.FakeServer;
import io.mpreg.api.cdi.fake.MemoryTransactions;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Relay and inbox, step by step, on each embedded database. */
@ParameterizedClass
@ValueSource(strings = {"h2", "derby"})
class OutboxTablesTest {

    private final FakeServer server;
    private final MemoryTransactions node = new MemoryTransactions();
    private final List<Identity> callers = new CopyOnWriteArrayList<>();
    private Identity caller = Identity.NONE;
    private final AtomicLong now = new AtomicLong(1_000_000);
    private final InstantSource clock = () -> Instant.ofEpochMilli(now.get());
    private final DeferredOperations operations =
            new DeferredOperations(
                    Codecs.standard(getClass().getClassLoader()), clock.withZone(ZoneOffset.UTC));
    private final Database database =
            new Database(FakeServer.DATA_SOURCE, Runnable::run, source -> false);
    private final OutboxTable table = table("shop", "here");
    private final OutboxRelay relay = new OutboxRelay(database, table);

    OutboxTablesTest(String product) {
        server = new FakeServer(product);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private OutboxTable table(String application, String origin) {
        return new OutboxTable(new RowOwner(application, origin), clock, Duration.ofMinutes(1));
    }

    private void write(OutboxTable writer, String queue, Object value) {
        database.local(
                connection ->
                        writer.insert(
                                connection,
                                caller,
                                operations.send(queue, QueueMessage.of(value))));
    }

    private Map<Ulid, MpregException> deliver(Identity sender, List<DeferredOperation> batch) {
        callers.add(sender);
        return node.client().deliver(batch);
    }

    private void drain(OutboxRelay one) {
        for (int batches = 0; one.relay(this::deliver); batches++) {
            assertThat(batches).isLessThan(20);
        }
    }

    @Test
    void twoRelaysDeliverEachRowOnceAndInOrder() throws Exception {
        IntStream.range(0, 450).forEach(i -> write(table, "q", i));
        CompletableFuture<Void> other =
                CompletableFuture.runAsync(() -> compete(new OutboxRelay(database, table)));
        compete(relay);
        other.join();
        drain(relay);
        assertThat(node.delivered)
                .containsExactlyElementsOf(
                        IntStream.range(0, 450).mapToObj(i -> "q " + i).toList());
        assertThat(server.sql("SELECT SEQ FROM MPREG_OUTBOX")).isEmpty();
    }

    private void compete(OutboxRelay one) {
        try {
            drain(one);
        } catch (MpregStorageException e) {
            assertThat(e.getMessage()).containsIgnoringCase("lock");
        }
    }

    @Test
    void aFailedDeliveryKeepsTheRows() throws Exception {
        write(table, "q", 1);
        node.failures.put("deliver", ErrorCode.UNAVAILABLE);
        assertThatThrownBy(() -> drain(relay)).isInstanceOf(MpregUnavailableException.class);
        node.failures.clear();
        drain(relay);
        assertThat(node.delivered).containsExactly("q 1");
    }

    @Test
    void refusedRowsStayAndBlockNothing() throws Exception {
        write(table, "secret", 1);
        write(table, "large", "x".repeat(100_000));
        write(table, "damaged", 3);
        write(table, "q", 4);
        server.sql(
                "UPDATE MPREG_OUTBOX SET BODY = CAST(X'FF' AS BLOB) WHERE DESTINATION = 'SEND damaged'");
        node.refusals.putAll(
                Map.of("secret", ErrorCode.FORBIDDEN, "large", ErrorCode.PAYLOAD_TOO_LARGE));
        drain(relay);
        assertThat(node.delivered).containsExactly("q 4");
        assertThat(server.sql("SELECT REFUSAL FROM MPREG_OUTBOX ORDER BY SEQ"))
                .startsWith("MPREG-1403: refused", "MPREG-1413: refused");
        long stuck = database.local(table::countStuck);
        assertThat(stuck).isEqualTo(3);
        node.refusals.remove("secret");
        server.sql("UPDATE MPREG_OUTBOX SET REFUSAL = NULL");
        drain(relay);
        assertThat(node.delivered).containsExactly("q 4", "secret 1");
    }

    @Test
    void aFullQueueKeepsItsOrderAndDelaysNoOther() throws Exception {
        node.refusals.put("full", ErrorCode.LIMIT_REACHED);
        write(table, "full", 1);
        drain(relay);
        node.refusals.clear();
        write(table, "full", 2);
        write(table, "q", 3);
        drain(relay);
        relay.releaseHeld();
        drain(relay);
        assertThat(node.delivered).containsExactly("q 3", "full 1", "full 2");
    }

    @Test
    void oldRowsOfTheSameApplicationOrOriginAreTakenOver() throws Exception {
        write(table("shop", "there"), "q", 1);
        write(table("shop-1.0", "here"), "q", 2);
        write(table("other", "there"), "q", 3);
        drain(relay);
        assertThat(node.delivered).isEmpty();
        now.addAndGet(60_001);
        drain(relay);
        assertThat(node.delivered).containsExactly("q 1", "q 2");
    }

    @Test
    void theInboxRemembersAMessageForEachQueueAndGroupUntilItExpires() throws Exception {
        InboxTable inbox = new InboxTable(clock, Duration.ofHours(1));
        Ulid id = operations.nextId();
        try (Connection connection = server.connect()) {
            database.local(inbox::purge);
            assertThat(inbox.insert(connection, "q", "", id)).isTrue();
            assertThat(inbox.insert(connection, "q", "audit", id)).isTrue();
            now.addAndGet(3_599_999);
            assertThat(inbox.insert(connection, "r", "", id)).isTrue();
            inbox.purge(connection);
            assertThat(inbox.insert(connection, "q", "", id)).isFalse();
            now.addAndGet(1);
            inbox.purge(connection);
            assertThat(server.sql("SELECT RECEIVER FROM MPREG_INBOX")).containsExactly("r");
        }
    }

    @Test
    void eachRowIsDeliveredAsItsSender() {
        Identity ann = new Identity("ann\n%0A", Set.of("clerk", "cn=a,o=b"));
        write(table, "q", 1);
        caller = ann;
        write(table, "q", 2);
        write(table, "q", 3);
        caller = Identity.NONE;
        write(table, "q", 4);
        drain(relay);
        assertThat(callers).containsExactly(Identity.NONE, ann, Identity.NONE);
        assertThat(node.delivered).containsExactly("q 1", "q 2", "q 3", "q 4");
    }

    @Test
    void anExhaustedPoolIsNotAskedForASpareConnection() {
        write(table, "q", 1);
        server.pool =
                () -> {
                    throw new SQLException("the pool is exhausted");
                };
        assertThatThrownBy(() -> drain(relay)).isInstanceOf(MpregStorageException.class);
        AtomicInteger connections = new AtomicInteger();
        server.pool =
                () -> {
                    connections.incrementAndGet();
                    return server.connect();
                };
        write(table, "q", 2);
        assertThat(connections).hasValue(1);
    }
}
