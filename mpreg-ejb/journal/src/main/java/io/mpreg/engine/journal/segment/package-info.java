/**
 * Segment files: their format, their live records and their order. Only the journal uses them.
 * Start at {@link io.mpreg.engine.journal.segment.Segment}.
 */
@NullMarked
package io.mpreg.engine.journal.segment;

import org.jspecify.annotations.NullMarked;
