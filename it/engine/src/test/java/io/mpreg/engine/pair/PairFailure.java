package io.mpreg.engine.pair;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.consensus.HeapDisk;
import java.time.Duration;
import java.util.Set;

/**
 * The failures from which a pair recovers without an operator, each with the service that it must
 * give or refuse meanwhile.
 */
enum PairFailure {
    KILL {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.kill(victim);
            run.expectService();
        }
    },
    KILL_IN_A_WRITE {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.killInAWrite(victim, run.anyDisk(victim));
            run.expectService();
        }
    },
    LOST_DISK {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.kill(victim);
            run.lab.wipe(victim);
            if (run.random.nextBoolean()) {
                run.revive(victim);
            }
            run.expectService();
        }
    },
    PAUSE {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.pause(victim);
            run.expectService();
        }
    },
    CUT {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.cut();
            run.expectService();
            run.until("the end of the loser's lease", 5, () -> run.serving().size() == 1);
        }
    },
    CUT_ONE_WAY {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.network.cutOneWay(victim, partner);
            run.expectService();
        }
    },
    STOP {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.stop(victim);
            run.expectService();
        }
    },
    /** The second node stops as soon as the first is ready. */
    HASTY_RESTART {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.stop(victim);
            run.expectService();
            run.revive(victim);
            run.until("readiness", 60, run.lab.node(victim)::isReady);
            run.stop(partner);
            run.expectService();
        }
    },
    FULL_DISK {
        @Override
        void strike(PairRun run, String victim, String partner) {
            HeapDisk disk = run.anyDisk(victim);
            disk.capacity(0);
            run.load(3_000);
            run.expectService();
            disk.capacity(Long.MAX_VALUE);
        }
    },
    FAILING_DISK {
        @Override
        void strike(PairRun run, String victim, String partner) {
            HeapDisk disk = run.anyDisk(victim);
            disk.failing(true);
            run.load(1_000);
            run.expectService();
            disk.failing(false);
            run.kill(victim);
            run.lab.log.errors.removeIf(line -> line.contains("the disk has failed"));
        }
    },
    DAMAGED_DISK {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.anyDisk(victim).damage(run.random);
            if (run.random.nextBoolean()) {
                run.kill(victim);
                run.revive(victim);
            }
            run.until(
                    "healing",
                    120,
                    () ->
                            run.lab.registryDisk(victim).isWhole()
                                    && run.lab.disks().replicas.get(victim).isWhole());
            run.expectService();
            run.lab.log.errors.removeIf(line -> line.contains("a record is invalid"));
        }
    },
    OLD_COPY {
        @Override
        void strike(PairRun run, String victim, String partner) {
            Runnable restore = run.lab.copyFolder(victim);
            run.load(run.random.nextInt(4_000));
            run.kill(victim);
            restore.run();
            if (run.random.nextBoolean()) {
                run.revive(victim);
            }
            run.expectService();
        }
    },
    /** The survivor dies as soon as it says that its partner could take over. */
    PARTNER_RETURNS {
        @Override
        void strike(PairRun run, String victim, String partner) {
            KILL.strike(run, victim, partner);
            run.revive(victim);
            run.until("a partner", 60, () -> run.lab.vote(partner).canSpare(partner));
            run.kill(partner);
            run.expectService();
        }
    },
    DATABASE_AWAY {
        @Override
        void strike(PairRun run, String victim, String partner) {
            if (run.random.nextBoolean()) {
                KILL.strike(run, victim, partner);
            }
            run.database.away(victim, partner);
            run.load(4_000);
            run.expectService();
        }
    },
    DATABASE_EMPTIED {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.database.empty();
            run.load(2_000);
            KILL.strike(run, victim, partner);
            run.database.empty();
            run.load(2_000);
            run.expectService();
        }
    },
    DATABASE_RESTORED {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.restoreDatabase();
            KILL.strike(run, victim, partner);
            run.restoreDatabase();
            run.load(2_000);
            run.expectService();
        }
    },
    DATABASE_SLOW {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.database.slow(Duration.ofMillis(run.random.nextInt(900)));
            CUT.strike(run, victim, partner);
        }
    },
    DATABASE_AWAY_THEN_KILL {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.database.away(victim, partner);
            run.kill(victim);
            run.expectNoService();
            if (run.random.nextBoolean()) {
                run.database.repair();
            } else {
                run.revive(victim);
            }
            run.expectService();
        }
    },
    /** The loser has never seen the claim, but the holder writes it again. */
    DATABASE_FORGETS_IN_A_CUT {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.database.away(victim);
            CUT.strike(run, victim, partner);
            run.restoreDatabase();
            run.database.repair();
            run.load(7_000);
            assertThat(run.serving()).containsExactly(partner);
        }
    },
    SURVIVOR_DIES {
        @Override
        void strike(PairRun run, String victim, String partner) {
            (run.random.nextBoolean() ? KILL : PAUSE).strike(run, victim, partner);
            run.kill(partner);
            run.revive(victim);
            run.expectNoService();
        }
    },
    SURVIVOR_RESTARTS {
        @Override
        void strike(PairRun run, String victim, String partner) {
            KILL.strike(run, victim, partner);
            run.kill(partner);
            if (run.random.nextBoolean()) {
                run.restoreDatabase();
            }
            run.revive(partner);
            run.expectService();
        }
    },
    /** One node returns first, and its folder may be an old copy. */
    BOTH_CRASH {
        @Override
        void strike(PairRun run, String victim, String partner) {
            Runnable restore = run.lab.copyFolder(victim);
            run.load(run.random.nextInt(4_000));
            run.kill(victim);
            run.kill(partner);
            if (run.random.nextBoolean()) {
                run.tell("old copy");
                restore.run();
            }
            run.revive(victim);
            run.expectNoService();
        }
    },
    BOTH_CRASH_AND_ONE_DISK_IS_LOST {
        @Override
        void strike(PairRun run, String victim, String partner) {
            run.kill(victim);
            run.kill(partner);
            if (run.random.nextBoolean()) {
                run.tell("empty folder");
                run.lab.wipe(victim);
            } else {
                run.anyDisk(victim).damage(run.random);
            }
            run.repair();
            run.lab.log.errors.removeIf(line -> line.contains("a record is invalid"));
        }
    },
    /** The returning node misses one lane, and then only it reaches the database. */
    CUT_WHILE_CATCHING_UP {
        @Override
        void strike(PairRun run, String victim, String partner) {
            (run.random.nextBoolean() ? KILL : PAUSE).strike(run, victim, partner);
            Set<Lane> lost =
                    run.random.nextBoolean()
                            ? Set.of(Lane.REPLICATION)
                            : Set.of(Lane.INVALIDATION, Lane.BULK);
            long end = run.now() + Duration.ofMillis(run.random.nextInt(8_000)).toNanos();
            run.network.intercept(
                    (from, to, batch) ->
                            run.now() < end && lost.contains(Lane.values()[batch[2]])
                                    ? null
                                    : batch);
            run.revive(victim);
            run.load(run.random.nextInt(8_000));
            run.database.away(partner);
            run.cut();
            run.load(6_000);
        }
    },
    STORM {
        @Override
        void strike(PairRun run, String victim, String partner) {
            new Storm(run).rage();
        }
    };

    /** Strikes a whole pair. The run repairs it afterwards. */
    abstract void strike(PairRun run, String victim, String partner);
}
