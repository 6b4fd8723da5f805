/**
 * The commands for the outboxes and monitors of applications. {@code Main} adds them. Start at
 * {@link io.mpreg.cli.application.OutboxCommands}.
 */
@NullMarked
package io.mpreg.cli.application;

import org.jspecify.annotations.NullMarked;
