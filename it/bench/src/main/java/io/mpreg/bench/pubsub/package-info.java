/** The workloads {@code pubsub}, {@code pubsub-invm} and {@code fanout}. */
@NullMarked
package io.mpreg.bench.pubsub;

import org.jspecify.annotations.NullMarked;
