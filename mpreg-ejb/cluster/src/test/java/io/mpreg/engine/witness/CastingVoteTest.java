package io.mpreg.engine.witness;

import static io.mpreg.engine.cluster.spi.VoteStatus.Condition.CASTING;
import static io.mpreg.engine.cluster.spi.VoteStatus.Condition.CATCHING_UP;
import static io.mpreg.engine.cluster.spi.VoteStatus.Condition.DISK_FAILS;
import static io.mpreg.engine.cluster.spi.VoteStatus.Condition.NO_KEY;
import static io.mpreg.engine.cluster.spi.VoteStatus.Condition.NO_SEAT;
import static io.mpreg.engine.cluster.spi.VoteStatus.Condition.OTHER_DATABASE;
import static io.mpreg.engine.cluster.spi.VoteStatus.Condition.OUTDATED;
import static io.mpreg.engine.cluster.spi.VoteStatus.Condition.OVERRULED;
import static io.mpreg.engine.cluster.spi.VoteStatus.Condition.READY;
import static io.mpreg.engine.cluster.spi.VoteStatus.Condition.SPLIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.spi.VoteStatus.Condition;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.witness.VotingPair.Node;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CastingVoteTest {
    private final VotingPair pair = new VotingPair();
    private final Node a = pair.a;
    private final Node b = pair.b;

    private void kill(Node node) {
        node.kill();
        pair.settle();
    }

    private void start(Node node) {
        node.start();
        pair.settle();
    }

    private void letAServeAlone() {
        pair.start();
        kill(b);
        assertThat(a.vote.casts()).isTrue();
    }

    private void letAWinACutUnseen() {
        pair.start();
        b.loseDatabase();
        pair.network.cut("a", "b");
        pair.settle();
        assertThat(a.vote.casts()).isTrue();
    }

    private void split() {
        letAWinACutUnseen();
        a.loseDatabase();
        pair.rows.clear();
        b.findDatabase();
        pair.settle();
        assertThat(a.vote.casts() && b.vote.casts()).isTrue();
    }

    private void expect(Condition ofA, Condition ofB) {
        assertThat(List.of(a.condition(), b.condition())).containsExactly(ofA, ofB);
    }

    @Test
    void eachNodeTakesOverInTurn() {
        letAServeAlone();
        assertThat(a.vote.casts(pair.seat + 1)).isFalse();
        start(b);
        expect(READY, READY);
        kill(a);
        assertThat(b.vote.casts(pair.seat)).isTrue();
        assertThat(b.sees(b).turn()).isEqualTo(3);
        assertThat(a.markedWhileCasting).isFalse();
    }

    @Test
    void anIdleNodeSendsOneStatementEachSecond() {
        pair.start();
        a.sent.clear();
        pair.settle();
        assertThat(a.sent).hasSize(10);
    }

    @Test
    void aNodeThatHasNotReachedTheMarksCannotTakeOver() {
        letAServeAlone();
        a.index = 5;
        start(b);
        assertThat(a.sees(b).reason()).contains("its copy of 'group'");
        kill(a);
        assertThat(b.vote.casts()).isFalse();
    }

    @Test
    void aLaterTurnNeedsMarksForEverySeatedGroup() {
        letAServeAlone();
        b.start();
        Runnable removal = b.vote.join("other", b);
        pair.settle();
        expect(READY, CATCHING_UP);
        removal.run();
        pair.settle();
        expect(READY, READY);
    }

    @Test
    void onlyAFellowVoterArmsANode() {
        b.hasPartner = false;
        pair.start();
        expect(READY, CATCHING_UP);
    }

    @Test
    void anOfferWaitsUntilTheLeasesOfTheSeatHaveEnded() {
        letAServeAlone();
        b.start();
        pair.advance(2_000);
        assertThat(a.sees(a).turn()).isEqualTo(2);
        assertThat(b.sees(b).turn()).isZero();
    }

    @Test
    void aNodeStartsUnarmed() {
        pair.start();
        a.kill();
        kill(b);
        start(a);
        assertThat(a.vote.casts()).isFalse();
    }

    @Test
    void aClaimLeavesTheHolderThreeSecondsToRepairTheRow() {
        letAWinACutUnseen();
        a.loseDatabase();
        pair.rows.clear();
        b.findDatabase();
        pair.advance(1_900);
        a.findDatabase();
        pair.settle();
        expect(CASTING, CATCHING_UP);
    }

    @Test
    void nodesWithTwoDatabasesAreNeverArmed() {
        b.database = new HashMap<>();
        pair.start();
        expect(OTHER_DATABASE, OTHER_DATABASE);
        pair.network.cut("a", "b");
        pair.settle();
        assertThat(a.vote.casts() || b.vote.casts()).isFalse();
    }

    @Test
    void aSeatNeedsBothKeys() {
        pair.seat = 0;
        pair.start();
        assertThat(a.vote.allowsSeat()).isTrue();
        b.keyed = false;
        start(b);
        assertThat(a.vote.allowsSeat()).isFalse();
        expect(NO_SEAT, NO_KEY);
        assertThat(a.sent).isEmpty();
        assertThat(a.files).isEmpty();
    }

    @Test
    void aHangingStatementIsReportedAndStopsNoLaterOne() {
        pair.start();
        a.databaseAnswers = new CompletableFuture<>();
        pair.settle();
        assertThat(b.sees(a).reason()).contains("no answer");
        a.loseDatabase();
        pair.settle();
        assertThat(b.sees(a).reason()).contains("no route");
        a.findDatabase();
        kill(b);
        assertThat(a.vote.casts()).isTrue();
    }

    @Test
    void aNodeWhoseDiskHangsMakesNoClaim() {
        pair.start();
        a.diskHangs = true;
        kill(b);
        assertThat(a.condition()).isEqualTo(DISK_FAILS);
        assertThat(pair.rows).doesNotContainKey("shop/seat/7");
        a.diskHangs = false;
        a.hangingWrites.forEach(Runnable::run);
        pair.settle();
        assertThat(a.vote.casts()).isTrue();
    }

    @Test
    void aTurnIsNotPassedOnBeforeItIsOnTheDisk() {
        letAServeAlone();
        a.diskFails = true;
        start(b);
        expect(DISK_FAILS, CATCHING_UP);
        assertThat(pair.rows.get("shop/seat/7").turn()).isEqualTo(VoteState.rowOf(1));
        a.diskFails = false;
        pair.settle();
        expect(READY, READY);
    }

    @Test
    void aWinnerCastsOnlyOnceItsTurnIsOnTheDisk() {
        pair.start();
        b.kill();
        pair.advance(1_400);
        a.databaseAnswers = new CompletableFuture<>();
        pair.advance(500);
        a.diskFails = true;
        a.databaseAnswers.complete(null);
        pair.settle();
        assertThat(a.sees(a).turn()).isEqualTo(1);
        assertThat(a.vote.casts()).isFalse();
        a.diskFails = false;
        pair.settle();
        assertThat(a.vote.casts()).isTrue();
    }

    /* WildFly removes its data sources before it stops the node. */
    @Test
    void aHolderPassesItsTurnOnWithoutTheDatabase() {
        pair.start();
        kill(a);
        b.loseDatabase();
        start(a);
        kill(b);
        assertThat(a.vote.casts()).isTrue();
    }

    /* Otherwise an old copy of the holder would still find its turn confirmed. */
    @Test
    void aTurnIsAcceptedOnlyOnceTheRowHasIt() {
        letAServeAlone();
        a.loseDatabase();
        a.index = 5;
        start(b);
        b.loseDatabase();
        b.index = 5;
        pair.settle();
        assertThat(b.sees(b).turn()).isZero();
        b.findDatabase();
        pair.settle();
        assertThat(b.condition()).isEqualTo(READY);
    }

    @Test
    void aStoppingNodeMakesNoClaim() {
        pair.start();
        a.vote.stopping(true);
        kill(b);
        assertThat(a.vote.casts()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aSurvivorRestartsWithOneDamagedCopyOfItsTurn(int copy) {
        letAServeAlone();
        kill(a);
        a.files.get(copy)[20] ^= 1;
        start(a);
        assertThat(a.vote.casts()).isTrue();
    }

    @Test
    void aSeatThatIsNamedInPassingCostsTheSurvivorNothing() {
        letAServeAlone();
        a.vote.seat(3);
        pair.settle();
        assertThat(a.vote.casts()).isFalse();
        a.vote.seat(pair.seat);
        pair.settle();
        assertThat(a.vote.casts()).isTrue();
    }

    @Test
    void anErasedTurnEndsTheCastingAtOnceAndCallsForANewSeat() {
        letAServeAlone();
        a.vote.erase();
        assertThat(a.vote.casts()).isFalse();
        start(a);
        assertThat(a.vote.casts() || a.vote.isSeatLost()).isFalse();
        start(b);
        assertThat(a.vote.isSeatLost() && b.vote.isSeatLost()).isTrue();
        pair.replaceSeat();
        pair.settle();
        expect(READY, READY);
    }

    @Test
    void aSurvivorWithAnOldCopyOfItsPresentTurnWaitsForItsLatestFolder() {
        letAServeAlone();
        var old = new HashMap<>(a.files);
        pair.advance(1_100);
        kill(a);
        var latest = a.files;
        a.files = old;
        start(a);
        start(b);
        assertThat(a.vote.casts()).isFalse();
        assertThat(b.isAlone()).isTrue();
        assertThat(b.sees(a).condition()).isEqualTo(OUTDATED);
        a.files = latest;
        start(a);
        expect(READY, READY);
    }

    @Test
    void aSurvivorWithACopyFromBeforeItsTurnWaitsForARecovery() {
        pair.start();
        var old = new HashMap<>(a.files);
        kill(b);
        a.files = old;
        start(a);
        start(b);
        expect(OUTDATED, CATCHING_UP);
        b.vote.revokeSeat();
        pair.settle();
        pair.replaceSeat();
        pair.settle();
        expect(READY, READY);
    }

    @Test
    void anOldCopyOfATurnThatWasPassedOnHealsByItself() {
        letAServeAlone();
        var old = new HashMap<>(a.files);
        start(b);
        kill(a);
        a.files = old;
        start(a);
        expect(READY, READY);
    }

    @Test
    void aHolderThatReturnsAfterARecoveryDoesNotCast() {
        letAServeAlone();
        kill(a);
        start(b);
        b.vote.revokeSeat();
        b.vote.seat(0);
        pair.settle();
        kill(b);
        start(a);
        assertThat(a.condition()).isEqualTo(NO_SEAT);
    }

    @Test
    void aLostClaimThatRunsAfterARestoreOverrulesNobody() {
        pair.start();
        pair.network.cut("a", "b");
        pair.settle();
        Node holder = a.vote.casts() ? a : b;
        Node loser = a.vote.casts() ? b : a;
        kill(loser);
        pair.rows.clear();
        loser.sent.forEach(Runnable::run);
        assertThat(pair.rows).containsKey("shop/seat/7");
        start(loser);
        assertThat(holder.condition()).isEqualTo(CASTING);
        pair.network.heal();
        pair.settle();
        expect(READY, READY);
    }

    /* Either node may lead the registry, which replaces the seat. */
    @Test
    void bothNodesKnowOfALostTurnThatOnlyOneHasSeen() {
        pair.start();
        a.loseDatabase();
        pair.rows.put("shop/seat/7", new VoteTable.Row(1, 99));
        pair.settle();
        pair.rows.clear();
        a.findDatabase();
        pair.settle();
        assertThat(a.vote.isSeatLost() && b.vote.isSeatLost()).isTrue();
    }

    @Test
    void aRevocationOutlastsTheRowTheSeatAndTheNodeThatMadeIt() {
        letAServeAlone();
        kill(a);
        var backup = new HashMap<>(pair.rows);
        start(b);
        b.loseDatabase();
        b.vote.revokeSeat();
        pair.replaceSeat();
        Node c = pair.new Node("c");
        start(c);
        kill(b);
        kill(c);
        start(c);
        pair.rows.putAll(backup);
        pair.network.cut("a", "c");
        pair.seat = 7;
        a.start();
        for (int tick = 0; tick < 100; tick++) {
            pair.advance(100);
            assertThat(a.vote.casts()).isFalse();
        }
        assertThat(a.condition()).isEqualTo(NO_SEAT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSidesOfASplitStayApartWithNewPartners(boolean onlyNewNodes) {
        split();
        Node c = pair.new Node("c");
        Node d = pair.new Node("d");
        a.database = c.database = new HashMap<>();
        a.findDatabase();
        pair.network.cut("a", "d");
        pair.network.cut("c", "b");
        pair.network.cut("c", "d");
        start(c);
        start(d);
        expect(READY, READY);
        if (onlyNewNodes) {
            pair.seat = 0;
            List.of(a, b, c, d).forEach(this::kill);
            List.of(c, d).forEach(this::start);
        }
        pair.network.heal();
        pair.settle();
        assertThat(c.cluster.member("d")).isEmpty();
        assertThat(List.of(c.sees(d).condition(), d.sees(c).condition())).containsOnly(SPLIT);
    }

    @Test
    void twoHoldersDoNotLinkAndBothSaySo() {
        split();
        b.loseDatabase();
        pair.settle();
        pair.network.heal();
        pair.settle();
        expect(SPLIT, SPLIT);
        assertThat(a.isAlone() && b.isAlone()).isTrue();
        a.findDatabase();
        pair.settle();
        expect(OVERRULED, CASTING);
    }

    @Test
    void aHolderWithoutTheDatabaseIsOverruledByItsRivalAndStaysSo() {
        split();
        pair.network.heal();
        pair.settle();
        expect(OVERRULED, CASTING);
        a.vote.erase();
        a.keyed = false;
        start(a);
        assertThat(b.isAlone()).isTrue();
        assertThat(a.vote.overruling()).contains(b.sees(a).reason());
    }

    @Test
    void aFullHistoryKeepsItsRevocationsAndFitsTheFile() {
        TurnFile file = new TurnFile(a.disk(), 1);
        List<Long> seats = LongStream.range(0, 64).mapToObj(n -> Long.MAX_VALUE - n).toList();
        file.want(
                new StoredTurn(
                        file.wanted().store(),
                        7,
                        1,
                        false,
                        0,
                        StoredTurn.Receipt.NONE,
                        seats,
                        SeatHistory.NONE));
        seats.forEach(seat -> file.note(history -> history.revoking(seat)));
        seats.forEach(seat -> file.note(history -> history.with(seat, 1_000_001, seat)));
        SeatHistory history = file.force().history();
        assertThat(history.events()).hasSize(32 + 4);
        assertThat(history.revoked()).hasSameElementsAs(seats.subList(60, 64));
    }

    @Test
    void restartsAndNewSeatsLeaveABoundedNumberOfRows() {
        pair.start();
        for (int round = 0; round < 12; round++) {
            pair.replaceSeat();
            pair.settle();
            Node replaced = round % 2 == 0 ? a : b;
            kill(replaced);
            replaced.files.clear();
            start(replaced);
        }
        assertThat(pair.rows).hasSize(2 + 2 * 8);
    }
}
