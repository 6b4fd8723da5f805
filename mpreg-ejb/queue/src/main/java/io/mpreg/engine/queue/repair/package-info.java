/**
 * The work of operators on the messages of a running queue: listing, removing, releasing, editing
 * and moving them. The queue's administration uses it at the owner, after its checks of the caller.
 * Start with {@link io.mpreg.engine.queue.repair.MessageRepair}.
 */
@NullMarked
package io.mpreg.engine.queue.repair;

import org.jspecify.annotations.NullMarked;
