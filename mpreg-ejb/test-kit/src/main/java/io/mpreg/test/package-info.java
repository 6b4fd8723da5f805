/**
 * The test kit: a node or a cluster in memory, on virtual time, with an application's beans.
 * Applications get it as the artifact {@code mpreg-test}; the engine's tests compile its sources
 * too. Start at {@link io.mpreg.test.TestNode} or {@link io.mpreg.test.TestCluster}.
 */
@NullMarked
package io.mpreg.test;

import org.jspecify.annotations.NullMarked;
