/**
 * The port between a socket and the engine, with one interface for each direction. The web module
 * and the in-process bridge use it; it is the only engine package that the web module sees. Start
 * at {@link io.mpreg.engine.transport.spi.Channel}.
 */
@NullMarked
package io.mpreg.engine.transport.spi;

import org.jspecify.annotations.NullMarked;
