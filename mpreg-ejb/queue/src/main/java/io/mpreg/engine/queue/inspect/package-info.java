/**
 * The readings of a queue that operators ask for: chunks of its copies, and the reason for which it
 * stands. The state machine fills them under its lock, and they are evaluated after it. Start with
 * {@link io.mpreg.engine.queue.inspect.Diagnosis}.
 */
@NullMarked
package io.mpreg.engine.queue.inspect;

import org.jspecify.annotations.NullMarked;
