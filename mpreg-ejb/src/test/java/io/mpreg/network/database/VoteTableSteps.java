package io.mpreg.network.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.VoteTable.Row;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;

/** Tables on real threads whose calls time out only when the test advances the time. */
abstract class VoteTableSteps {
    final VirtualTime time = new VirtualTime();
    final List<Thread> threads = new CopyOnWriteArrayList<>();
    final Platform platform =
            new Platform(
                    time,
                    time,
                    Runnable::run,
                    work -> {
                        Thread thread = new Thread(work);
                        thread.setDaemon(true);
                        threads.add(thread);
                        return thread;
                    });
    private final List<JdbcVoteTable> tables = new ArrayList<>();

    @AfterEach
    void closingEndsAllThreads() {
        tables.forEach(JdbcVoteTable::close);
        await().until(() -> threads.stream().noneMatch(Thread::isAlive));
    }

    JdbcVoteTable tableIn(DataSource source) {
        return tableAt(name -> source);
    }

    JdbcVoteTable tableAt(NamedDataSource.Naming naming) {
        JdbcVoteTable table = new JdbcVoteTable(new NamedDataSource("jdbc/shop", naming), platform);
        tables.add(table);
        return table;
    }

    static CompletableFuture<Row> read(JdbcVoteTable table) {
        return table.raise("seat", 0, 0);
    }

    static void assertFails(CompletableFuture<?> call, ErrorCode code, String... words) {
        assertThatThrownBy(() -> call.get(1, TimeUnit.MINUTES))
                .cause()
                .hasMessageStartingWith("mpreg.cluster.witness = 'jdbc/shop' ")
                .hasMessageContainingAll(words)
                .hasMessageNotContaining("\n")
                .isInstanceOfSatisfying(
                        MpregException.class, error -> assertThat(error.code()).isEqualTo(code));
    }
}
