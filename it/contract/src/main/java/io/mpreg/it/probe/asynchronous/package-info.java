/**
 * Consumers that the server runs on other threads. The transaction tests add them to their probe.
 * Start at {@link io.mpreg.it.probe.asynchronous.AsynchronousBean}.
 */
@NullMarked
package io.mpreg.it.probe.asynchronous;

import org.jspecify.annotations.NullMarked;
