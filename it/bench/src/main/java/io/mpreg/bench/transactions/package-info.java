/**
 * The workloads about JTA transactions on real servers. The checks {@code transaction-kill} and
 * {@code transaction-rollback} drive the order desk; {@code transaction-cost} deploys a servlet of
 * its own. All three start from a {@code Testbed}.
 */
@NullMarked
package io.mpreg.bench.transactions;

import org.jspecify.annotations.NullMarked;
