/**
 * The conversion between the operations of the four systems and federation messages, and this
 * cluster's interest summaries. The federation engine connects them to the node. Start at {@link
 * io.mpreg.engine.federation.carrier.ArrivalHandler}.
 */
@NullMarked
package io.mpreg.engine.federation.carrier;

import org.jspecify.annotations.NullMarked;
