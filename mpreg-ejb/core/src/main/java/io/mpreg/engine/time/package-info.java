/**
 * The clock, timers, threads and time-ordered ids of a node. Every system gets them injected, so
 * tests can replace them. Start at {@link io.mpreg.engine.time.Platform}.
 */
@NullMarked
package io.mpreg.engine.time;

import org.jspecify.annotations.NullMarked;
