/**
 * Federation: publications, calls, sends and cache changes between clusters, as far as rules allow.
 * The node starts it if it is configured. Start at {@link
 * io.mpreg.engine.federation.FederationEngine}.
 */
@NullMarked
package io.mpreg.engine.federation;

import org.jspecify.annotations.NullMarked;
