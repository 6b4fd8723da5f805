/**
 * Scripted situations of a cluster, each with a verdict. The command {@code it/bench/bench
 * scenarios} runs them. Start at {@link io.mpreg.faults.scenario.ScenariosWorkload}.
 */
@NullMarked
package io.mpreg.faults.scenario;

import org.jspecify.annotations.NullMarked;
