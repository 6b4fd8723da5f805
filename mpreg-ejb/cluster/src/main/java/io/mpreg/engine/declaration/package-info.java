/**
 * The declarations of applications and of the files of starting nodes, kept in the registry. The
 * import of definitions reads it, and so do the queues, to find orphans. Start at {@link
 * io.mpreg.engine.declaration.Declarations}.
 */
@NullMarked
package io.mpreg.engine.declaration;

import org.jspecify.annotations.NullMarked;
