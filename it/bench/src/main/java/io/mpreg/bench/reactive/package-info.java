/**
 * The workload {@code reactive}: the connector of Reactive Messaging beside the plain API. The
 * command line uses it. Start with {@link io.mpreg.bench.reactive.ReactiveWorkload}.
 */
@NullMarked
package io.mpreg.bench.reactive;

import org.jspecify.annotations.NullMarked;
