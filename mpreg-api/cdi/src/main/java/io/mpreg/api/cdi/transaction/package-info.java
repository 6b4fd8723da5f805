/**
 * The joining of JTA transactions, for operations of the injected client and for consumer methods.
 * The client, the cache interceptors and annotated methods use it. Start at {@link
 * io.mpreg.api.cdi.transaction.ApplicationTransactions}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.transaction;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
