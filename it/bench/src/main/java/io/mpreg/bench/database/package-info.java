/**
 * The workload {@code database}: orders and sagas with rows in PostgreSQL, on disks that take 2 ms.
 * Start at {@link io.mpreg.bench.database.DatabaseWorkload}.
 */
@NullMarked
package io.mpreg.bench.database;

import org.jspecify.annotations.NullMarked;
