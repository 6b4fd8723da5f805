/** The check {@code kill}: confirmed messages must survive when a busy node is killed. */
@NullMarked
package io.mpreg.faults.kill;

import org.jspecify.annotations.NullMarked;
