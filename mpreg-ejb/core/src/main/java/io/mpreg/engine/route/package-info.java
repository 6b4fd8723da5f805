/**
 * The router, which finds the receivers of a topic across all systems. RPC, pub/sub, queues and
 * cache register their patterns here. Start at {@link io.mpreg.engine.route.Router}.
 */
@NullMarked
package io.mpreg.engine.route;

import org.jspecify.annotations.NullMarked;
