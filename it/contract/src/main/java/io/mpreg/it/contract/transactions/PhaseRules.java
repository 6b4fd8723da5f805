package io.mpreg.it.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.it.probe.transactions.Operations.Rule;
import io.mpreg.it.probe.transactions.Phases.Phase;
import io.mpreg.it.probe.transactions.Tickets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The results of the operations in each phase of a transaction, which are the same on both servers
 * and in the test kit.
 */
interface PhaseRules {

    /** Returns a name that only this test uses. */
    String id();

    MpregClient client();

    void runPhase(Phase phase, boolean commits, boolean hasSent) throws Exception;

    /** Returns the outcomes of the operations, once the earlier commits have reached the node. */
    String outcomes();

    /**
     * Sells a ticket, and returns its id and that of its seat, or else the failure with its causes.
     */
    String sell(String how);

    void assertSoon(Runnable assertion);

    @ParameterizedTest(name = "{0}, commits: {1}, has sent: {2}")
    @CsvSource(
            textBlock =
                    """
                    # phase,                    commits, has sent, joins,      follows
                    NO_TRANSACTION,             true,    false,    done,       done
                    ACTIVE,                     true,    false,    done,       done
                    ACTIVE,                     false,   false,    dropped,    dropped
                    SUSPENDED,                  false,   true,     done,       done
                    MARKED_FOR_ROLLBACK,        false,   true,     MPREG-1409, dropped
                    TIMED_OUT,                  false,   false,    MPREG-1409, dropped
                    ENTITY_LISTENER,            true,    false,    done,       done
                    ENTITY_LISTENER,            false,   true,     dropped,    dropped
                    BEFORE_COMPLETION_OBSERVER, true,    false,    done,       done
                    BEFORE_COMPLETION_OBSERVER, false,   true,     dropped,    dropped
                    BEFORE_COMPLETION,          true,    false,    done,       done
                    BEFORE_COMPLETION,          true,    true,     done,       done
                    BEFORE_COMPLETION,          false,   true,     dropped,    dropped
                    AFTER_COMPLETION_OBSERVER,  true,    true,     done,       done
                    AFTER_COMPLETION_OBSERVER,  false,   true,     done,       done
                    AFTER_COMPLETION,           true,    true,     done,       done
                    AFTER_COMPLETION,           false,   false,    done,       done
                    """)
    default void eachOperationFollowsItsRule(
            Phase phase, boolean commits, boolean hasSent, String joins, String follows)
            throws Exception {
        runPhase(phase, commits, hasSent);

        List<String> right =
                List.of(
                        Rule.JOINS + " " + joins,
                        Rule.FOLLOWS + " " + follows,
                        Rule.IMMEDIATE + " done");
        assertSoon(
                () ->
                        assertThat(outcomes().lines().toList())
                                .isNotEmpty()
                                .filteredOn(line -> right.stream().noneMatch(line::endsWith))
                                .isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"persist-first", "persist-last"})
    default void anEntityArrivesAsItWasSentButWithItsGeneratedIds(String how) {
        emptyTheQueue();

        String ids = sell(how);

        assertThat(ids).matches("[1-9]\\d* [1-9]\\d*");
        String ticket =
                "{\"id\":%s,\"label\":\"new\",\"seats\":[{\"id\":%s,\"place\":0}]}"
                        .formatted((Object[]) ids.split(" "));
        assertSoon(
                () ->
                        assertThat(arrived())
                                .containsExactly(
                                        ticket,
                                        "\"between\"",
                                        "{\"tickets\":[" + ticket + "]}",
                                        ticket,
                                        ticket));
        assertSoon(
                () ->
                        assertThat(
                                        client().rpc()
                                                .result(id())
                                                .map(
                                                        result ->
                                                                result.result("both")
                                                                        .payload()
                                                                        .text()))
                                .contains("[" + ticket + "," + ticket + "]"));
    }

    @Test
    default void anEntityThatGetsNoIdFailsTheCommit() {
        emptyTheQueue();

        assertThat(sell("persist-never")).contains("Ticket.id", "persist");

        assertThat(arrived()).isEmpty();
    }

    private void emptyTheQueue() {
        client().queues().create(QueueSpec.named(Tickets.QUEUE));
        client().queues().bind(QueueBinding.of(Tickets.QUEUE, Tickets.QUEUE).all(true));
        client().queues().purge(Tickets.QUEUE);
    }

    private Stream<String> arrived() {
        return client().queues().browse(Tickets.QUEUE, 10).stream()
                .map(one -> one.payload().text());
    }
}
