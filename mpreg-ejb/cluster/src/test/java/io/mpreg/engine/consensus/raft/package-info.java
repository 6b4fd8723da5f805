/** Tests of the rules around MicroRaft that need no cluster. */
@NullMarked
package io.mpreg.engine.consensus.raft;

import org.jspecify.annotations.NullMarked;
