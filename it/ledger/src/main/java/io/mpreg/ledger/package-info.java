/**
 * The ledger's faults and its judge. The tests of this module run them on the test kit, and {@code
 * it/faults} on real servers. Start at {@link io.mpreg.ledger.LedgerRun}.
 */
@NullMarked
package io.mpreg.ledger;

import org.jspecify.annotations.NullMarked;
