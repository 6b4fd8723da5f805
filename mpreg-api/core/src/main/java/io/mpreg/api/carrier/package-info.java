/**
 * Values that follow the work from sender to receiver, such as a tenant. Applications use it. Start
 * at {@link io.mpreg.api.carrier.Carrier}.
 */
@NullMarked
package io.mpreg.api.carrier;

import org.jspecify.annotations.NullMarked;
