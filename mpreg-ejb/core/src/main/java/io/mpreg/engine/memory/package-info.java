/**
 * The heap budget that all systems of a node share, and collections that save or bound heap. Every
 * system that keeps user data on the heap books it here. Start at {@link
 * io.mpreg.engine.memory.MemoryBudget}.
 */
@NullMarked
package io.mpreg.engine.memory;

import org.jspecify.annotations.NullMarked;
