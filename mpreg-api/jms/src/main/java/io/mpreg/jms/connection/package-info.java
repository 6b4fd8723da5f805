/**
 * Connections, their client ids and their exception listeners. The connection factory creates them.
 * Start at {@link io.mpreg.jms.connection.MpregConnection}.
 */
@NullMarked
package io.mpreg.jms.connection;

import org.jspecify.annotations.NullMarked;
