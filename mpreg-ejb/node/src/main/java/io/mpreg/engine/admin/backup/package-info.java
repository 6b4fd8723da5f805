/**
 * Backups and restores of a whole cluster, over REST: their order, checks and reports. The routes
 * use it. Start at {@link io.mpreg.engine.admin.backup.BackupResource}.
 */
@NullMarked
package io.mpreg.engine.admin.backup;

import org.jspecify.annotations.NullMarked;
