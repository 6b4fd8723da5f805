/**
 * The REST routes of permission rules, and of the limits and blocks of users. The table of all
 * routes adds them. Start at {@link io.mpreg.engine.admin.access.AccessResource}.
 */
@NullMarked
package io.mpreg.engine.admin.access;

import org.jspecify.annotations.NullMarked;
