/**
 * Background work on segments: preparation, recycling and compaction. The journal runs it on its
 * keeper thread. Start at {@link io.mpreg.engine.journal.maintenance.Keeper}.
 */
@NullMarked
package io.mpreg.engine.journal.maintenance;

import org.jspecify.annotations.NullMarked;
