/**
 * The encodings of deferred operations. Clients, outboxes and nodes share them. Start at {@link
 * io.mpreg.wire.transaction.DeferredFormat}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.transaction;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
