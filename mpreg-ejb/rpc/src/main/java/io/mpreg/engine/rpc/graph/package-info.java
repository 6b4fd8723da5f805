/**
 * Request planning: validation, references in arguments, and dependencies between commands. The
 * packages that run requests use the resulting plans. Start at {@link
 * io.mpreg.engine.rpc.graph.GraphBuilder}.
 */
@NullMarked
package io.mpreg.engine.rpc.graph;

import org.jspecify.annotations.NullMarked;
