/**
 * The operations on links and rules between clusters. The node, REST and the remote client share
 * them. Start at {@link io.mpreg.wire.federation.FederationForms}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.federation;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
