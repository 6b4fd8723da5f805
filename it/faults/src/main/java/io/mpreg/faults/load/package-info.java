/**
 * Traffic on a rig, of which an audit records every send, confirmation and delivery. The fault
 * checks and the scenarios use it. Start at {@link io.mpreg.faults.load.RecordedLoad}.
 */
@NullMarked
package io.mpreg.faults.load;

import org.jspecify.annotations.NullMarked;
