/** The workload {@code footprint}: start time and heap of an idle node. */
@NullMarked
package io.mpreg.bench.footprint;

import org.jspecify.annotations.NullMarked;
