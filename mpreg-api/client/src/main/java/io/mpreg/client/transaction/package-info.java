/**
 * Transactions over a connection. The protocol client creates them. Start at {@link
 * io.mpreg.client.transaction.RemoteTransactions}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.transaction;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
