/**
 * The workload {@code sessions}: HTTP sessions in Open Liberty, kept by MPREG and by Hazelcast.
 * Start with {@link io.mpreg.bench.sessions.SessionsWorkload}.
 */
@NullMarked
package io.mpreg.bench.sessions;

import org.jspecify.annotations.NullMarked;
