package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MessageAdministration;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.spi.client.Standstill.Reason;
import io.mpreg.engine.session.PayloadCodec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Moves from a plain queue on node a to one on node c, and edits of a queue that changes its home.
 */
class RepairsAcrossNodesTest {
    private final OwnerSteps lab = new OwnerSteps(1);

    @BeforeEach
    void create() {
        lab.create("a", "q");
        lab.at("c").create(QueueSpec.builder("to").dedupeWindow(Duration.ofMinutes(1)).build());
        lab.pass(100);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private MessageAdministration at(String id) {
        LocalNode node = lab.node(id);
        return node.queues()
                .administration(
                        new ClientContext(
                                Caller.local("test"),
                                new PayloadCodec(),
                                node.gate(),
                                Runnable::run))
                .messages();
    }

    private void move(String node, String from, String to) {
        at(node).move(from, MessageState.READY, RedriveSpec.all().to(to), false).begin();
        lab.pass(100);
    }

    private void edit(Ulid id) {
        at("a").edit("q", id, same -> same, Optional.of(Payload.json("-1")));
    }

    /** Kills node a after it has noted a move, with one direction of its link to c cut. */
    private void interruptMove(String cutFrom, String cutTo) {
        lab.network().cutOneWay(cutFrom, cutTo);
        move("a", "q", "to");
        lab.lose("a");
        lab.network().heal();
    }

    @Test
    void twoMessagesWithOneIdBothArrive() {
        Ulid id = lab.at("a").send("q", 0).messageId();
        lab.at("a").send("q", QueueMessage.of(1).messageId(id));
        move("a", "q", "to");
        assertThat(lab.waiting("c", "to")).containsExactly(0, 1);
    }

    @Test
    void aResumedMoveIsNotMistakenForAnotherMessageWithItsId() {
        Ulid id = lab.at("c").send("to", 0).messageId();
        lab.at("a").send("q", QueueMessage.of(1).messageId(id));
        interruptMove("a", "c");
        assertThat(lab.waiting("c", "to")).containsExactly(0);
        lab.rejoin("a");
        lab.pass(5_000);
        assertThat(lab.waiting("c", "to")).containsExactly(0, 1);
    }

    @Test
    void messagesThatAreSetAsideAreNeitherMovedNorEditedNorOvertaken() {
        Ulid id = lab.at("a").send("q", 0).messageId();
        interruptMove("c", "a");
        lab.pass(60_000);
        lab.rejoin("a");
        lab.pass(3_000);
        assertThat(at("a").why("q").reason()).isEqualTo(Reason.MOVE_INTERRUPTED);
        lab.at("a").send("q", 1);
        fails(ErrorCode.CONFLICT, () -> move("a", "q", "to"));
        assertThat(fails(ErrorCode.CONFLICT, () -> edit(id))).hasMessageContaining("set aside");

        lab.at("a").remove("q", List.of(id));
        move("a", "q", "to");
        assertThat(lab.waiting("c", "to")).containsExactly(0, 1);
    }

    @Test
    void aTargetThatHasForgottenTheKeyRefusesTheRepetition() {
        lab.at("c").configure(QueueSpec.builder("to").dedupeWindow(Duration.ofMillis(100)).build());
        lab.at("a").send("q", 0);
        lab.network().cutOneWay("c", "a");
        move("a", "q", "to");
        assertThat(lab.at("c").purge("to")).isOne();
        lab.lose("c");
        lab.network().heal();
        lab.rejoin("c");
        lab.pass(10_000);
        assertThat(lab.waiting("c", "to")).isEmpty();
        assertThat(at("a").why("q").reason()).isEqualTo(Reason.MOVE_INTERRUPTED);
    }

    @Test
    void anOwnerWithAnotherClockFinishesTheMoveOfAnEditedAndReleasedMessage() {
        Ulid id = lab.at("a").send("q", QueueMessage.of(0).delay(Duration.ofDays(1))).messageId();
        edit(id);
        at("a").release("q", List.of(id));
        interruptMove("a", "c");
        lab.rejoin("a");
        lab.stop("a");
        lab.pass(5_000);
        assertThat(lab.owner("c", "q")).isEqualTo("b");
        assertThat(lab.waiting("c", "q")).isEmpty();
        assertThat(lab.waiting("c", "to")).containsExactly(-1);
        assertThat(at("c").why("to").reason()).isEqualTo(Reason.NO_CONSUMER);
    }
}
