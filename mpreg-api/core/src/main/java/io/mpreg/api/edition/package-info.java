/**
 * Editions, by which a program keeps the defaults of the release that it was written for. Clients,
 * adapters and the test kit ask them wherever releases differ. Start at {@link
 * io.mpreg.api.edition.EditionOption}, the table of the differences.
 */
@NullMarked
package io.mpreg.api.edition;

import org.jspecify.annotations.NullMarked;
