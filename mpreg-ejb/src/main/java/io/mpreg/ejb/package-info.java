/**
 * The beans that configure, start and stop a node. The server creates them when the EAR is
 * deployed. Start at {@link NodeBean}.
 */
@NullMarked
package io.mpreg.ejb;

import org.jspecify.annotations.NullMarked;
