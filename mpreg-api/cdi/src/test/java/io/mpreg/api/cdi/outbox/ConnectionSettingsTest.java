package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.QueueMessage;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import org.junit.jupiter.api.Test;

class ConnectionSettingsTest extends OutboxFixture {
    ConnectionSettingsTest() {
        super("h2");
    }

    @Test
    void aDatabaseWithoutRowCountsIsRefusedAtTheSend() {
        Connection silent = answering(Connection.class, answering(PreparedStatement.class, -1));

        assertThatThrownBy(
                        () ->
                                table.insert(
                                        silent,
                                        caller,
                                        body(operations.send("q", QueueMessage.of(1)))))
                .hasMessageContaining("NOCOUNT");
    }

    @Test
    void thePurgeLeavesNoTimeoutInTheSession() {
        int seconds =
                database.local(
                        connection -> {
                            inbox.purge(connection, database.dialect());
                            try (var next = connection.createStatement()) {
                                return next.getQueryTimeout();
                            }
                        });

        assertThat(seconds).isZero();
    }

    private static <T> T answering(Class<T> type, Object answer) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> answer));
    }

    @Test
    void theRelayReadsCommittedRowsWhateverThePoolSays() {
        var plain = server.pool;
        server.pool =
                () -> {
                    Connection connection = plain.call();
                    connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
                    return connection;
                };

        assertThat(database.local(Connection::getTransactionIsolation))
                .isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
    }
}
