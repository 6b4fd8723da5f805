/**
 * The command {@code it/bench/bench all}, which runs every workload and compares the ratios with a
 * baseline. Release checks and nightly jobs use it. Start with {@code SuiteCommand}.
 */
@NullMarked
package io.mpreg.bench.suite;

import org.jspecify.annotations.NullMarked;
