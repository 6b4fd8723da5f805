/**
 * The adapter of Hazelcast's executor. The workload {@code cluster} loads it with the peer's jars.
 */
@NullMarked
package io.mpreg.bench.rpc.hazelcast;

import org.jspecify.annotations.NullMarked;
