/**
 * The contract of the Java client whose connection or node fails, which runs on both servers. Start
 * at {@link io.mpreg.it.contract.faults.FaultIT}.
 */
@NullMarked
package io.mpreg.it.contract.faults;

import org.jspecify.annotations.NullMarked;
