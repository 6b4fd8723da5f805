/**
 * A whole node, assembled from the other engine packages. The node bean, tests and benchmarks start
 * it. Start at {@link LocalNode}.
 */
@NullMarked
package io.mpreg.engine.node;

import org.jspecify.annotations.NullMarked;
