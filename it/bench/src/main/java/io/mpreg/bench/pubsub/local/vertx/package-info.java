/** The adapter for the local event bus of Vert.x, which is loaded with the jars of Vert.x. */
@NullMarked
package io.mpreg.bench.pubsub.local.vertx;

import org.jspecify.annotations.NullMarked;
