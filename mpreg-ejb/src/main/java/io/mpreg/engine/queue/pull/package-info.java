/**
 * The takes of pull consumers, as timed grants of credit. Used by the queue clients of this node.
 * Start at {@link io.mpreg.engine.queue.pull.TimedTakes}.
 */
@NullMarked
package io.mpreg.engine.queue.pull;

import org.jspecify.annotations.NullMarked;
