/**
 * The check {@code restart}: clients must recover by themselves when their server is killed and
 * restarted.
 */
@NullMarked
package io.mpreg.faults.restart;

import org.jspecify.annotations.NullMarked;
