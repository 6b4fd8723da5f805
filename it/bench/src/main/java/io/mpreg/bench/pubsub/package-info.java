/** The workloads {@code pubsub} and {@code fanout}. */
@NullMarked
package io.mpreg.bench.pubsub;

import org.jspecify.annotations.NullMarked;
