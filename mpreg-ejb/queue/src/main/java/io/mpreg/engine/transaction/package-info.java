/**
 * Prepared transactions, atomic commits, branches and the deliveries of outboxes. The node gives
 * each client access to them. Start at {@link io.mpreg.engine.transaction.TransactionEngine}.
 */
@NullMarked
package io.mpreg.engine.transaction;

import org.jspecify.annotations.NullMarked;
