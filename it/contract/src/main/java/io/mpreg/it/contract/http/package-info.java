/**
 * Tests of the clients in other languages, and of the requests that they make. Start at {@link
 * io.mpreg.it.contract.http.WorkersIT}.
 */
@NullMarked
package io.mpreg.it.contract.http;

import org.jspecify.annotations.NullMarked;
