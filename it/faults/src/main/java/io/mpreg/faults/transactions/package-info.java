/**
 * The check {@code transaction-rollback}, which drives the order desk on a real server. Benchmarks
 * use the same server and database. Start at {@link io.mpreg.faults.transactions.Testbed}.
 */
@NullMarked
package io.mpreg.faults.transactions;

import org.jspecify.annotations.NullMarked;
