/**
 * The cost of a link between clusters. The bench command measures it. Start at {@link
 * io.mpreg.bench.federation.FederationWorkload}.
 */
@NullMarked
package io.mpreg.bench.federation;

import org.jspecify.annotations.NullMarked;
