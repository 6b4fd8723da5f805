package io.mpreg.engine.pair;

import io.mpreg.engine.cluster.spi.VoteStatus;
import java.util.List;
import java.util.Random;

/** Faults that overlap, half of them aimed at the moment after a node's condition has changed. */
final class Storm {

    private static final int EVENTS = 8;

    private final PairRun run;
    private final Random random;

    Storm(PairRun run) {
        this.run = run;
        this.random = run.random;
    }

    void rage() {
        boolean flaky = random.nextInt(3) == 0;
        if (flaky) {
            run.tell("flaky database");
            run.database.flaky();
        }
        loseNode(run.any());
        for (int i = 0; i < EVENTS; i++) {
            if (random.nextBoolean()) {
                awaitChange();
            } else {
                run.load(random.nextInt(4_000));
            }
            run.backUpDatabase();
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> loseNode(run.any());
                case 3 -> harmDatabase(run.any());
                default -> mendSome();
            }
        }
        run.repair();
        // A claim that arrives late leaves one node unable to take over for a moment.
        run.until("the last statement", 30, () -> !run.database.hasLateStatements());
        if (flaky) {
            run.load(1_500);
        }
    }

    private void awaitChange() {
        List<VoteStatus.Condition> before = run.conditions();
        long turn = run.database.turn();
        for (int tick = 0;
                tick < 200 && turn == run.database.turn() && before.equals(run.conditions());
                tick++) {
            if (tick % 10 == 0) {
                run.load(0);
            }
            run.lab.pass(20);
        }
        run.load(random.nextBoolean() ? 0 : random.nextInt(2_500));
    }

    private void loseNode(String id) {
        if (!run.awake().contains(id)) {
            return;
        }
        switch (random.nextInt(8)) {
            case 0, 1 -> run.kill(id);
            case 2 -> run.killInAWrite(id, run.anyDisk(id));
            case 3, 4 -> run.pause(id);
            case 5, 6 -> run.cut();
            default -> {
                run.tell("cut from " + id);
                run.network.cutOneWay(id, PairRun.partnerOf(id));
            }
        }
    }

    /* A database that forgets a claim which a running node has missed can split the pair. */
    private void harmDatabase(String id) {
        if (random.nextBoolean()
                && run.lab.running().stream().noneMatch(run.database::hasMissedClaim)) {
            run.restoreDatabase();
        } else {
            run.tell("no database for " + id);
            run.database.away(id);
        }
    }

    private void mendSome() {
        if (random.nextInt(4) > 0) {
            run.tell("heal");
            run.network.heal();
        }
        if (random.nextInt(3) == 0) {
            run.tell("database repaired");
            run.database.repair();
        }
        PairRun.NODES.stream().filter(id -> random.nextInt(4) > 0).forEach(run::revive);
    }
}
