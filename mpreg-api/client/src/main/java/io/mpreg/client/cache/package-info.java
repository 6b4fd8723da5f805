/**
 * Cache regions over a connection. The protocol client uses it. Start at {@link
 * io.mpreg.client.cache.RemoteCache}.
 */
@NullMarked
package io.mpreg.client.cache;

import org.jspecify.annotations.NullMarked;
