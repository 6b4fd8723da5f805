/**
 * The parts by which consumers of one group differ: ranks, selectors, key affinity and one-shot
 * credit. They know copies only by their positions; the state machine keeps them, and a consumer's
 * task reads for them. Start at {@link io.mpreg.engine.queue.dispatch.Choice}.
 */
@NullMarked
package io.mpreg.engine.queue.dispatch;

import org.jspecify.annotations.NullMarked;
