/**
 * A node, or its pub/sub alone, in this process. Checks and benchmarks without a server use them.
 * Start at {@link io.mpreg.faults.local.EngineNode}.
 */
@NullMarked
package io.mpreg.faults.local;

import org.jspecify.annotations.NullMarked;
