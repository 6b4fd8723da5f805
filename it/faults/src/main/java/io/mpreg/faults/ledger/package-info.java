/**
 * The check {@code ledger}: the application and judge of {@code it/ledger} on real servers. The
 * fault tests and the benchmarks' command run it. Start at {@link
 * io.mpreg.faults.ledger.LedgerWorkload}.
 */
@NullMarked
package io.mpreg.faults.ledger;

import org.jspecify.annotations.NullMarked;
