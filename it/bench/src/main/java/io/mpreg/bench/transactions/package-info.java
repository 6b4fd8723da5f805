/**
 * The workload {@code transaction-cost}, which measures JTA transactions in a servlet on a real
 * server. Start at {@link io.mpreg.bench.transactions.CostWorkload}.
 */
@NullMarked
package io.mpreg.bench.transactions;

import org.jspecify.annotations.NullMarked;
