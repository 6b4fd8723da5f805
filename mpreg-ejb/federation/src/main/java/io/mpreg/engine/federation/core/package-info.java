/**
 * The services that all parts of federation share: threads, events and stored state. The other
 * subpackages use them. Start at {@link io.mpreg.engine.federation.core.FederationHost}.
 */
@NullMarked
package io.mpreg.engine.federation.core;

import org.jspecify.annotations.NullMarked;
