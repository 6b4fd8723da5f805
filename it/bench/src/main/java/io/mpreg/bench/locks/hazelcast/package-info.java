/** The locks and counters of Hazelcast, loaded with its jars. */
@NullMarked
package io.mpreg.bench.locks.hazelcast;

import org.jspecify.annotations.NullMarked;
