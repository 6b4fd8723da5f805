/**
 * An append-only log on disk whose confirmed records survive a crash until they are released. The
 * stores of queues and replicas use it. Start at {@link io.mpreg.engine.journal.Journal}.
 */
@NullMarked
package io.mpreg.engine.journal;

import org.jspecify.annotations.NullMarked;
