/** A probe with the payload types that JSON-B alone cannot convert, and with its own settings. */
@NullMarked
package io.mpreg.it.probe.payload;

import org.jspecify.annotations.NullMarked;
