/**
 * The beans of the fabric: its dials under MicroProfile Fault Tolerance, and the port of the
 * endpoint {@code /mpreg/fabric}. The class name of {@link io.mpreg.ejb.cluster.Dialler} is part of
 * configuration keys; start there.
 */
@NullMarked
package io.mpreg.ejb.cluster;

import org.jspecify.annotations.NullMarked;
