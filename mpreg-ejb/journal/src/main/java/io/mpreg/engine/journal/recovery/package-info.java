/**
 * Scanning, crash recovery and repair of a journal folder. The journal uses them when it opens, and
 * so does its command line. Start at {@link io.mpreg.engine.journal.recovery.JournalScan}.
 */
@NullMarked
package io.mpreg.engine.journal.recovery;

import org.jspecify.annotations.NullMarked;
