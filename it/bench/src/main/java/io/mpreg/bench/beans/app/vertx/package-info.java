/** The part of the application that uses an embedded member of Vert.x. */
@NullMarked
package io.mpreg.bench.beans.app.vertx;

import org.jspecify.annotations.NullMarked;
