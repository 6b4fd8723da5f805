/**
 * The copies of open transactions in the registry, by which another node can finish them. Start at
 * {@link io.mpreg.engine.transaction.deposit.Deposits}.
 */
@NullMarked
package io.mpreg.engine.transaction.deposit;

import org.jspecify.annotations.NullMarked;
