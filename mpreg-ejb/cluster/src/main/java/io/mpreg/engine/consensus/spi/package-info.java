/**
 * The ports and values of consensus groups. State machines and the node's assembly use them. Start
 * at {@link io.mpreg.engine.consensus.spi.ReplicatedMachine}.
 */
@NullMarked
package io.mpreg.engine.consensus.spi;

import org.jspecify.annotations.NullMarked;
