/**
 * The filter that makes Open Liberty write an HTTP session before the response ends, and not after
 * it. The drop-in for sessions adds it to every web module. Start at {@link
 * io.mpreg.sessions.SessionsInitializer}.
 */
@NullMarked
package io.mpreg.sessions;

import org.jspecify.annotations.NullMarked;
