/**
 * The contract of locks, counters, leadership and schedules, which runs on both servers. Start at
 * {@link io.mpreg.it.contract.once.OnceIT}.
 */
@NullMarked
package io.mpreg.it.contract.once;

import org.jspecify.annotations.NullMarked;
