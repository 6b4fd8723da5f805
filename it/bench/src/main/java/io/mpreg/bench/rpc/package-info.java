/** The workload {@code rpc}: calls between two connections. */
@NullMarked
package io.mpreg.bench.rpc;

import org.jspecify.annotations.NullMarked;
