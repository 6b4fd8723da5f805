/**
 * The workload {@code backup}. The list of workloads uses it. Start at {@link
 * io.mpreg.bench.backup.BackupWorkload}.
 */
@NullMarked
package io.mpreg.bench.backup;

import org.jspecify.annotations.NullMarked;
