/**
 * Tests of the console and the command line. The server modules run them; start at {@link
 * io.mpreg.it.contract.tools.ToolsIT}.
 */
@NullMarked
package io.mpreg.it.contract.tools;

import org.jspecify.annotations.NullMarked;
