/** The check {@code fuzz}: malformed frames must not affect other clients of a running server. */
@NullMarked
package io.mpreg.faults.fuzz;

import org.jspecify.annotations.NullMarked;
