/**
 * The routes for the monitors and outboxes of applications. {@code Routes} adds them. Start at
 * {@link io.mpreg.engine.admin.application.ApplicationResource}.
 */
@NullMarked
package io.mpreg.engine.admin.application;

import org.jspecify.annotations.NullMarked;
