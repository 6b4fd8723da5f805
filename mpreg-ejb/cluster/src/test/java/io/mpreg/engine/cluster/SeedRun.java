package io.mpreg.engine.cluster;

import java.util.Map;
import java.util.TreeMap;

/**
 * The seeds of a simulation, and its report. The system properties {@code seeds} and {@code seed}
 * set their number and the first one.
 */
public final class SeedRun {
    /** The number of seeds that the presets of costlier scenarios are a part of. */
    private static final int USUAL = 300;

    private static final int IN_BUILD = 150;

    private final Map<String, Long> totals = new TreeMap<>();

    private SeedRun() {}

    /** One run of a simulation. */
    public interface Scenario {
        void run(long seed, SeedRun report) throws Exception;
    }

    /**
     * Runs a scenario for each seed, 150 by default, and prints the totals. A failure names its
     * seed.
     */
    public static Map<String, Long> all(String name, Scenario scenario) {
        return all(name, USUAL, scenario);
    }

    /** Runs a scenario that is costlier: {@code preset} seeds for every 300 of the others. */
    public static Map<String, Long> all(String name, int preset, Scenario scenario) {
        return run(name, Math.max(1, Long.getLong("seeds", IN_BUILD) * preset / USUAL), scenario);
    }

    /** Runs a scenario for all seeds of a long run, but only for a few in a build. */
    public static Map<String, Long> allOrFew(String name, int few, Scenario scenario) {
        return run(name, Long.getLong("seeds", few), scenario);
    }

    private static Map<String, Long> run(String name, long seeds, Scenario scenario) {
        SeedRun report = new SeedRun();
        long first = Long.getLong("seed", 1);
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                scenario.run(seed, report);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(
                        name + " failed; repeat it with: it/bench/simulate 1 " + seed + "\n" + e,
                        e);
            }
        }
        System.out.println("SIMULATION " + name + ": " + seeds + " seeds passed " + report.totals);
        return report.totals;
    }

    public void count(String what, long amount) {
        totals.merge(what, amount, Long::sum);
    }

    public void max(String what, long value) {
        totals.merge(what, value, Math::max);
    }
}
