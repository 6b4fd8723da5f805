/**
 * Durable counters, which never give a value twice in a cluster. Applications use it. Start at
 * {@link io.mpreg.api.counter.CounterClient}.
 */
@NullMarked
package io.mpreg.api.counter;

import org.jspecify.annotations.NullMarked;
