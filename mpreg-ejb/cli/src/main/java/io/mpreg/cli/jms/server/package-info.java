/**
 * The files that make a server run an application on the resource adapter, for {@code jms
 * configure}. Start at {@link io.mpreg.cli.jms.server.ServerFiles}.
 */
@NullMarked
package io.mpreg.cli.jms.server;

import org.jspecify.annotations.NullMarked;
