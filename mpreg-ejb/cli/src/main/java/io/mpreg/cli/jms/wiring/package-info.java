/**
 * The queue, topic or factory behind each name of an application, from which the configuration of a
 * server is written. Start at {@link io.mpreg.cli.jms.wiring.Wiring}.
 */
@NullMarked
package io.mpreg.cli.jms.wiring;

import org.jspecify.annotations.NullMarked;
