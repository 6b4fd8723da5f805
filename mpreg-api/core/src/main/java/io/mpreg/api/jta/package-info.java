/**
 * The choice whether operations join the caller's JTA transaction. Applications use it on injection
 * points, consumers and single messages. Start at {@link io.mpreg.api.jta.TransactionMode}.
 */
@NullMarked
package io.mpreg.api.jta;

import org.jspecify.annotations.NullMarked;
