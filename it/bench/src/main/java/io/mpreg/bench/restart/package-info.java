/**
 * The check {@code restart}: clients must recover by themselves when their server is killed and
 * restarted.
 */
@NullMarked
package io.mpreg.bench.restart;

import org.jspecify.annotations.NullMarked;
