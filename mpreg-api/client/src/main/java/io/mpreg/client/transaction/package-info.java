/**
 * Transactions over a connection. The protocol client creates them. Start at {@link
 * io.mpreg.client.transaction.RemoteTransactions}.
 */
@NullMarked
package io.mpreg.client.transaction;

import org.jspecify.annotations.NullMarked;
