package io.mpreg.engine;

import java.time.Duration;

/** The range checks of settings records. Each throws {@link IllegalArgumentException}. */
public final class SettingRanges {

    private SettingRanges() {}

    public static void atLeast(String name, long value, long least) {
        check(value >= least, name, "be at least " + least, value);
    }

    public static void between(String name, long value, long least, long most) {
        check(value >= least && value <= most, name, "be " + least + " to " + most, value);
    }

    public static void notNegative(String name, Duration value) {
        check(!value.isNegative(), name, "not be negative", value);
    }

    public static void positive(String name, Duration value) {
        check(!value.isNegative() && !value.isZero(), name, "be positive", value);
    }

    /** Checks that a duration is positive and does not exceed a limit. */
    public static void positive(String name, Duration value, Duration most) {
        positive(name, value);
        check(value.compareTo(most) <= 0, name, "be at most " + most, value);
    }

    /** Checks any rule, whose text follows "must". */
    public static void check(boolean holds, String name, String rule, Object value) {
        if (!holds) {
            throw new IllegalArgumentException(name + " must " + rule + ", was " + value);
        }
    }
}
