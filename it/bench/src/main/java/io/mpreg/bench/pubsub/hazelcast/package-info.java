/** The adapter of Hazelcast's topic. The workload {@code cluster} loads it with the peer's jars. */
@NullMarked
package io.mpreg.bench.pubsub.hazelcast;

import org.jspecify.annotations.NullMarked;
