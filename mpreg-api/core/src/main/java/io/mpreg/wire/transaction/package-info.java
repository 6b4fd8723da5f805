/**
 * The encodings of deferred operations. Clients, outboxes and nodes share them. Start at {@link
 * io.mpreg.wire.transaction.DeferredFormat}.
 */
@NullMarked
package io.mpreg.wire.transaction;

import org.jspecify.annotations.NullMarked;
