/**
 * The application of the parts {@code blocking}, {@code computing} and {@code distant} of {@code
 * beans}. It runs in a server.
 */
@NullMarked
package io.mpreg.bench.beans.consumers;

import org.jspecify.annotations.NullMarked;
