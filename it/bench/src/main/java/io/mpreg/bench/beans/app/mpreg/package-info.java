/** The part of the application that uses MPREG: an injected client and annotated methods. */
@NullMarked
package io.mpreg.bench.beans.app.mpreg;

import org.jspecify.annotations.NullMarked;
