/** The results of benchmarks and checks, which both print through {@code Lines}. */
@NullMarked
package io.mpreg.bench.report;

import org.jspecify.annotations.NullMarked;
