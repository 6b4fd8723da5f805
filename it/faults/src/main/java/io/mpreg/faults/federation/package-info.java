/**
 * The check of delivery between clusters while their links are cut. The benchmark of a link uses
 * the same servers. Start at {@link io.mpreg.faults.federation.CutsWorkload}.
 */
@NullMarked
package io.mpreg.faults.federation;

import org.jspecify.annotations.NullMarked;
