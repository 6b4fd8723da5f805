/** The command line options and the waits that the test servers share with the benchmarks. */
@NullMarked
package io.mpreg.bench;

import org.jspecify.annotations.NullMarked;
