/**
 * The commands {@code backup} and {@code restore}. {@code Main} uses them. Start at {@link
 * io.mpreg.cli.backup.BackupCommand}.
 */
@NullMarked
package io.mpreg.cli.backup;

import org.jspecify.annotations.NullMarked;
