/**
 * All use of the classes that MicroRaft does not publish as its API. The package {@code raft} uses
 * it; start at {@link io.mpreg.engine.consensus.microraft.LibraryNode}. Its tests pin the behaviour
 * that MPREG relies on, so read them before an upgrade of the library.
 */
@NullMarked
package io.mpreg.engine.consensus.microraft;

import org.jspecify.annotations.NullMarked;
