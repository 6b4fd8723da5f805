/**
 * The command {@code it/bench/bench all}, which runs every workload, alone or by turns with another
 * build. Release checks use it. Start with {@code SuiteCommand}.
 */
@NullMarked
package io.mpreg.bench.suite;

import org.jspecify.annotations.NullMarked;
