/**
 * The commands that export, compare and import a definitions file. {@code Main} uses them. Start at
 * {@link io.mpreg.cli.definitions.DefinitionsCommands}.
 */
@NullMarked
package io.mpreg.cli.definitions;

import org.jspecify.annotations.NullMarked;
