/**
 * The messages that a node makes itself to tell subscribers what happens in it. Every system that
 * publishes events uses it. Start at {@link io.mpreg.engine.event.EventSource}.
 */
@NullMarked
package io.mpreg.engine.event;

import org.jspecify.annotations.NullMarked;
