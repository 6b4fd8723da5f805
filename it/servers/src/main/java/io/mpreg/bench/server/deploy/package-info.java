/**
 * The means of the test servers to run an application that they do not know: the check of its
 * archive ({@code Deployment}), its features on Open Liberty, the tools that configure a server,
 * and the reading of its start from the log. The launchers of {@code io.mpreg.bench.server} use it.
 */
@NullMarked
package io.mpreg.bench.server.deploy;

import org.jspecify.annotations.NullMarked;
