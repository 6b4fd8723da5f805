/**
 * The routing policies that operators put and remove, as definitions of the registry. The node
 * changes its policies through this package. Start at {@link io.mpreg.engine.policy.Policies}.
 */
@NullMarked
package io.mpreg.engine.policy;

import org.jspecify.annotations.NullMarked;
