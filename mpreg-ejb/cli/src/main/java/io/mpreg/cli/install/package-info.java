/**
 * The installer for existing servers. It reads a server, makes a plan, and only then changes files.
 * Start at {@link io.mpreg.cli.install.InstallCommand}.
 */
@NullMarked
package io.mpreg.cli.install;

import org.jspecify.annotations.NullMarked;
