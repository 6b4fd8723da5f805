/**
 * The append and read paths of an open journal, with group commit. Only the journal uses them.
 * Start at {@link io.mpreg.engine.journal.log.AppendLog}.
 */
@NullMarked
package io.mpreg.engine.journal.log;

import org.jspecify.annotations.NullMarked;
