/**
 * The graph of clusters: link measurements, path announcements, routes and the planner. The
 * federation feeds it and sends its output; it does no I/O itself. Start at {@link
 * io.mpreg.engine.federation.graph.ClusterGraph}.
 */
@NullMarked
package io.mpreg.engine.federation.graph;

import org.jspecify.annotations.NullMarked;
