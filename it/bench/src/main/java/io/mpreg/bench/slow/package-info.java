/** The workload {@code slow-subscriber}: the effect of a subscriber that never reads. */
@NullMarked
package io.mpreg.bench.slow;

import org.jspecify.annotations.NullMarked;
