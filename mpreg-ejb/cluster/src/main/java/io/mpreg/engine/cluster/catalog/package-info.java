/**
 * The replicated catalog: deltas, gossiped digests and repair. The cluster assembles it. Start at
 * {@link io.mpreg.engine.cluster.catalog.ReplicatedCatalog}.
 */
@NullMarked
package io.mpreg.engine.cluster.catalog;

import org.jspecify.annotations.NullMarked;
