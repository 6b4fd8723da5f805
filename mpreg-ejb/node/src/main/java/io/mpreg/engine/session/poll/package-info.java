/**
 * The consumers of workers that have no connection, and poll over HTTP. Start at {@link
 * io.mpreg.engine.session.poll.Polls}.
 */
@NullMarked
package io.mpreg.engine.session.poll;

import org.jspecify.annotations.NullMarked;
