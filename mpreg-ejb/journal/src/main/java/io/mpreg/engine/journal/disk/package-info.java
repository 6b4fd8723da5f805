/**
 * File system access for a journal, and the storage errors that it can raise. Only the journal uses
 * it. Start at {@link io.mpreg.engine.journal.disk.Disk}.
 */
@NullMarked
package io.mpreg.engine.journal.disk;

import org.jspecify.annotations.NullMarked;
