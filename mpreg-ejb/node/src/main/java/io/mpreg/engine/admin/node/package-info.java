/**
 * The REST routes about one running node: its drain, and its JVM. {@code Routes} adds them. Start
 * at {@link DrainResource}.
 */
@NullMarked
package io.mpreg.engine.admin.node;

import org.jspecify.annotations.NullMarked;
