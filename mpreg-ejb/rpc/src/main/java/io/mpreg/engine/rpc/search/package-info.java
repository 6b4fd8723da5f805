/**
 * The search among the single stores of workflows, one on each node, with the moves between them
 * and the ids that absent nodes may have. A clustered node uses it unless its workflows are
 * replicated and all single stores are empty. Start at {@link
 * io.mpreg.engine.rpc.search.SingleStores}, its only public class.
 */
@NullMarked
package io.mpreg.engine.rpc.search;

import org.jspecify.annotations.NullMarked;
