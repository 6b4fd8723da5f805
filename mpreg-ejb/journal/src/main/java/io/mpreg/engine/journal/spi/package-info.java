/**
 * The settings, listeners and values of a journal. The stores and all journal packages use them.
 * Start at {@link io.mpreg.engine.journal.spi.JournalRecord}.
 */
@NullMarked
package io.mpreg.engine.journal.spi;

import org.jspecify.annotations.NullMarked;
