/**
 * The events that stored requests wait for, which are collected while their node is away. The
 * engine of these requests uses them as {@link io.mpreg.engine.rpc.spi.AwaitedTopics}. Start at
 * {@link io.mpreg.engine.rpc.collect.CollectedTopics}.
 */
@NullMarked
package io.mpreg.engine.rpc.collect;

import org.jspecify.annotations.NullMarked;
