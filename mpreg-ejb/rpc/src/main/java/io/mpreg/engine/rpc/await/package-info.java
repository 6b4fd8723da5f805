/**
 * Subscriptions to the events that commands wait for. A graph request opens them when it starts.
 * Start at {@link io.mpreg.engine.rpc.await.EventWait}.
 */
@NullMarked
package io.mpreg.engine.rpc.await;

import org.jspecify.annotations.NullMarked;
