/**
 * The routing policies that the nodes of a cluster share. The node changes its policies through
 * this package. Start at {@link io.mpreg.engine.policy.Policies}.
 */
@NullMarked
package io.mpreg.engine.policy;

import org.jspecify.annotations.NullMarked;
