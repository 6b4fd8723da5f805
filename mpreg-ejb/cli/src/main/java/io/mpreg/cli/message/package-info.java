/**
 * The verbs of {@code queue} that tell why a queue stands, and that find and repair single
 * messages. {@code Main} adds them. Start with {@link io.mpreg.cli.message.RepairCommands}.
 */
@NullMarked
package io.mpreg.cli.message;

import org.jspecify.annotations.NullMarked;
