/**
 * The operations on links and rules between clusters. The node, REST and the remote client share
 * them. Start at {@link io.mpreg.wire.federation.FederationForms}.
 */
@NullMarked
package io.mpreg.wire.federation;

import org.jspecify.annotations.NullMarked;
