/** Tests of what MPREG expects of MicroRaft's internals. */
@NullMarked
package io.mpreg.engine.consensus.microraft;

import org.jspecify.annotations.NullMarked;
