/**
 * The registry: the one truth about what exists in a cluster, with a copy on each node. The node
 * creates a {@link io.mpreg.engine.registry.ClusterRegistry} or a {@link
 * io.mpreg.engine.registry.LoneRegistry}, and the systems use it through {@code spi}. Start at
 * {@code ClusterRegistry}.
 */
@NullMarked
package io.mpreg.engine.registry;

import org.jspecify.annotations.NullMarked;
