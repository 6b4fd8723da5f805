/**
 * The way from a command to its node: address, credentials, REST and WebSocket. Start at {@link
 * io.mpreg.cli.connection.Connector}.
 */
@NullMarked
package io.mpreg.cli.connection;

import org.jspecify.annotations.NullMarked;
