/**
 * Worker pool and timers on the server's managed threads. The node bean passes them to the engine.
 * Start at {@link ServerPlatform}.
 */
@NullMarked
package io.mpreg.executor;

import org.jspecify.annotations.NullMarked;
