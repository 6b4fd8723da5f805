/**
 * Rules and state of the links between clusters. Application developers and operators use them.
 * Start at {@link io.mpreg.api.federation.FederationRule}.
 */
@NullMarked
package io.mpreg.api.federation;

import org.jspecify.annotations.NullMarked;
