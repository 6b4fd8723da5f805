/**
 * The format of a backup file: blocks with checksums, between a header and an end marker. Nodes and
 * the command line use it. Start at {@link io.mpreg.engine.backup.BackupReader}.
 */
@NullMarked
package io.mpreg.engine.backup;

import org.jspecify.annotations.NullMarked;
