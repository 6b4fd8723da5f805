/**
 * The facts and actions of the REST API, one class for each subject. Each registers handlers under
 * the operation ids of the OpenAPI document. Start at {@link
 * io.mpreg.engine.admin.resource.Resources}.
 */
@NullMarked
package io.mpreg.engine.admin.resource;

import org.jspecify.annotations.NullMarked;
