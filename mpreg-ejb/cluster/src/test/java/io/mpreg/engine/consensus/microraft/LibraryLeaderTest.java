package io.mpreg.engine.consensus.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The habits of MicroRaft that {@code Followers} and its send windows rely on, with messages
 * carried by hand.
 */
class LibraryLeaderTest {
    private record Endpoint(String getId) implements RaftEndpoint {}

    private static final RaftEndpoint A = new Endpoint("a");
    private static final RaftEndpoint B = new Endpoint("b");

    private final ArrayDeque<RaftMessage> requests = new ArrayDeque<>();
    private final ArrayDeque<RaftMessage> responses = new ArrayDeque<>();
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final LibraryNode a = node(A);
    private final LibraryNode b = node(B);
    private final LibraryLeader leader = elect();

    private LibraryNode node(RaftEndpoint self) {
        return new LibraryNode(
                RaftNode.newBuilder()
                        .setGroupId("g")
                        .setLocalEndpoint(self)
                        .setInitialGroupMembers(List.of(A, B, new Endpoint("absent")))
                        .setExecutor(surroundings(RaftNodeExecutor.class))
                        .setTransport(surroundings(Transport.class))
                        .setStateMachine(surroundings(StateMachine.class))
                        .build());
    }

    private <T> T surroundings(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> {
                            switch (method.getName()) {
                                case "execute" -> ((Runnable) arguments[0]).run();
                                case "submit" -> tasks.add((Runnable) arguments[0]);
                                case "send" -> {
                                    if (List.of(A, B).contains(arguments[0])) {
                                        (arguments[0].equals(A) ? responses : requests)
                                                .add((RaftMessage) arguments[1]);
                                    }
                                }
                                default -> {}
                            }
                            return method.getReturnType() == boolean.class ? true : "entry";
                        }));
    }

    private LibraryLeader elect() {
        b.api().start().join();
        tasks.clear();
        responses.clear();
        a.api().start().join();
        exchange();
        assertThat(a.commitIndex()).isEqualTo(1);
        return a.leadership();
    }

    private void exchange() {
        while (true) {
            if (!tasks.isEmpty()) {
                tasks.remove().run();
            } else if (!requests.isEmpty()) {
                b.api().handle(requests.remove());
            } else if (!responses.isEmpty()) {
                a.api().handle(responses.remove());
            } else {
                return;
            }
        }
    }

    private void appendTwo() {
        assertThat(a.api().replicate("two")).isNotDone();
        assertThat(a.api().replicate("three")).isNotDone();
    }

    private List<List<Long>> requested() {
        return requests.stream()
                .map(
                        one ->
                                ((AppendEntriesRequest) one)
                                        .getLogEntries().stream().map(LogEntry::getIndex).toList())
                .toList();
    }

    @Test
    void theLibraryIsTheVersionWhoseInternalsWereRead() {
        assertThat(RaftNode.class.getProtectionDomain().getCodeSource().getLocation().getPath())
                .as(
                        "compare this package and Followers with the new version, and run it/bench/simulate")
                .endsWith("microraft-0.9.jar");
    }

    @Test
    void aFollowerThatOwesAResponseGetsNothing() {
        appendTwo();
        leader.send(B);

        assertThat(leader.isInBackoff(B)).isTrue();
        assertThat(requested()).containsExactly(List.of(2L));
    }

    @Test
    void anEarlierResponseCommitsItsEntriesAndOnlyTheLatestEndsTheBackoff() {
        appendTwo();
        leader.sendAhead(B, 3);
        assertThat(requested()).containsExactly(List.of(2L), List.of(3L));
        assertThat(leader.nextIndex(B)).isEqualTo(2);

        b.api().handle(requests.remove());
        a.api().handle(responses.remove());
        assertThat(a.commitIndex()).isEqualTo(2);
        assertThat(requested()).containsExactly(List.of(3L));

        exchange();
        assertThat(a.commitIndex()).isEqualTo(3);
        assertThat(leader.isInBackoff(B)).isFalse();
    }

    @Test
    void aRequestBehindALostOneConfirmsNothingAndTheRepetitionHasBoth() {
        appendTwo();
        leader.sendAhead(B, 3);
        requests.remove();
        exchange();
        assertThat(List.of(a.commitIndex(), leader.matchIndex(B), b.lastIndex())).containsOnly(1L);

        leader.send(B);
        assertThat(requested()).containsExactly(List.of(2L, 3L));
    }

    @Test
    void theStateOfATermEndsWithIt() {
        assertThat(leader.leads(B)).isTrue();
        a.stepDown();
        assertThat(leader.leads(B)).isFalse();
    }
}
