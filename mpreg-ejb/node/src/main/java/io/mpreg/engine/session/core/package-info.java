/**
 * The life cycle of a session and of its requests: admission, ordering, replies and heartbeat. All
 * operation packages build on it. Start at {@link io.mpreg.engine.session.core.SessionCore}.
 */
@NullMarked
package io.mpreg.engine.session.core;

import org.jspecify.annotations.NullMarked;
