/**
 * The REST routes that export, compare and import a definitions file. The command line and the
 * console use them. Start at {@link io.mpreg.engine.admin.definitions.DefinitionsResource}.
 */
@NullMarked
package io.mpreg.engine.admin.definitions;

import org.jspecify.annotations.NullMarked;
