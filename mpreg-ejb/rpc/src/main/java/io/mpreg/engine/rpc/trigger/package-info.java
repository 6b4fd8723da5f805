/**
 * Function calls that publications trigger. Registering a function with topics opens a trigger.
 * Start at {@link io.mpreg.engine.rpc.trigger.TopicTriggers}.
 */
@NullMarked
package io.mpreg.engine.rpc.trigger;

import org.jspecify.annotations.NullMarked;
