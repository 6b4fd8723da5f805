/**
 * The facts and actions of the REST API, one class for each subject. The administration calls them
 * through one table. Start at {@link io.mpreg.engine.admin.resource.Routes}.
 */
@NullMarked
package io.mpreg.engine.admin.resource;

import org.jspecify.annotations.NullMarked;
