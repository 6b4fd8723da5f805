/**
 * The queue store on a journal, with its record formats. The node's assembly creates it. Start at
 * {@link io.mpreg.engine.queue.store.JournalStore}.
 */
@NullMarked
package io.mpreg.engine.queue.store;

import org.jspecify.annotations.NullMarked;
