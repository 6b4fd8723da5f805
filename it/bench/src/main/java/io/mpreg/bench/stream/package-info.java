/**
 * The workload {@code stream}: appending to a stream, replaying it, and a server that retains far
 * more than its heap holds. {@code Workloads} lists it. Start at {@link
 * io.mpreg.bench.stream.StreamWorkload}.
 */
@NullMarked
package io.mpreg.bench.stream;

import org.jspecify.annotations.NullMarked;
