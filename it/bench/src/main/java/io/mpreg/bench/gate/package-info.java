/**
 * The cost of permission rules. The bench command runs it. Start at {@link
 * io.mpreg.bench.gate.GateWorkload}.
 */
@NullMarked
package io.mpreg.bench.gate;

import org.jspecify.annotations.NullMarked;
