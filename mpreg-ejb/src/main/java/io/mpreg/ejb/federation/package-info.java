/**
 * The beans of the links between clusters: their dials under MicroProfile Fault Tolerance, and the
 * port of the endpoint {@code /mpreg/federation}. The class name of {@link
 * io.mpreg.ejb.federation.GuardedDials} is part of configuration keys; start there.
 */
@NullMarked
package io.mpreg.ejb.federation;

import org.jspecify.annotations.NullMarked;
