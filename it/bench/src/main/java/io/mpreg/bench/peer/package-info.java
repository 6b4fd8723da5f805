/**
 * The peers of the benchmarks: servers that run for one measurement, and libraries that are fetched
 * on first use.
 */
@NullMarked
package io.mpreg.bench.peer;

import org.jspecify.annotations.NullMarked;
