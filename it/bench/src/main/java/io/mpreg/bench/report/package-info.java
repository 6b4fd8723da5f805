/**
 * The lines that a benchmark prints. Workloads write them through {@code Lines}; the suite and the
 * page read them through {@code RunFile}.
 */
@NullMarked
package io.mpreg.bench.report;

import org.jspecify.annotations.NullMarked;
