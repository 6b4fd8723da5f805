/**
 * The declaration of durable receivers that code registers, which keeps them from expiring. Workers
 * and operators use it. Start at {@link io.mpreg.api.declaration.DeclarationClient}.
 */
@NullMarked
package io.mpreg.api.declaration;

import org.jspecify.annotations.NullMarked;
