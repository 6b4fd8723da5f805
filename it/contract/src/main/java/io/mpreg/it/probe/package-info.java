/**
 * Test applications that use MPREG from inside a server. The contract suite deploys them. Start at
 * {@link io.mpreg.it.probe.Scenario}.
 */
@NullMarked
package io.mpreg.it.probe;

import org.jspecify.annotations.NullMarked;
