/**
 * The journal in which earlier releases have kept persistent names, and its migration. Start at
 * {@link io.mpreg.engine.pubsub.store.ReleasedNames}.
 */
@NullMarked
package io.mpreg.engine.pubsub.store;

import org.jspecify.annotations.NullMarked;
