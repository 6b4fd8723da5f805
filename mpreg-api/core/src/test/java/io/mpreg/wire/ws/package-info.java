/** Tests of the WebSocket codec. */
@NullMarked
package io.mpreg.wire.ws;

import org.jspecify.annotations.NullMarked;
