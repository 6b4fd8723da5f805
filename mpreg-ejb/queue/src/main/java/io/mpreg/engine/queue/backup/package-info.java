/**
 * The copy of a serving queue into the blocks of a backup, and back, at whichever member has the
 * queue. The REST API uses it. Start at {@link io.mpreg.engine.queue.backup.QueueBackups}.
 */
@NullMarked
package io.mpreg.engine.queue.backup;

import org.jspecify.annotations.NullMarked;
