/**
 * Checks of the server that run while the EAR is deployed. The container calls them; start at
 * {@link io.mpreg.web.startup.ServerCheck}.
 */
@NullMarked
package io.mpreg.web.startup;

import org.jspecify.annotations.NullMarked;
