package io.mpreg.it.compatibility.twin.program;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The random choices of one part of a program. Each part has its own, so that a new scene leaves
 * the other parts of every seed as they are.
 */
public final class Dice {
    private final SplittableRandom random;

    Dice(long seed, String edition, String part) {
        random = new SplittableRandom(seed << 32 ^ (edition + part).hashCode());
    }

    public boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    /** Returns a number between two others, which are included. */
    public int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    public <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @SafeVarargs
    public final <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns a time that ends well between two rounds, so that no step races with its timer. */
    public Duration timer() {
        return Duration.ofMinutes(between(0, 2)).plusSeconds(45);
    }
}
