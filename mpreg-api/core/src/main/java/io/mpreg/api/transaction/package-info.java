/**
 * Operations that take effect with the commit of a transaction. The CDI integration and operators
 * use them. Start at {@link io.mpreg.api.transaction.TransactionClient}.
 */
@NullMarked
package io.mpreg.api.transaction;

import org.jspecify.annotations.NullMarked;
