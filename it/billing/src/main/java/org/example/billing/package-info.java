/**
 * A sample application that knows only Jakarta EE. {@code InvoicesResource} sends invoices to a
 * queue, {@code Cashier} charges them and publishes the payments, and {@code Reviewer} subscribes
 * to the large ones.
 */
@NullMarked
package org.example.billing;

import org.jspecify.annotations.NullMarked;
