/**
 * The test kit: a node in memory, on virtual time, with an application's beans. Applications get it
 * as the artifact {@code mpreg-test}; it lives among the engine's tests because they use it too.
 * Start at {@link io.mpreg.test.TestNode}.
 */
@NullMarked
package io.mpreg.test;

import org.jspecify.annotations.NullMarked;
