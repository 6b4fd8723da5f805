/**
 * The summary of the tests, with which {@code mvn verify} and {@code .ci/run} end. Start at {@link
 * io.mpreg.it.report.TestSummary}.
 */
@NullMarked
package io.mpreg.it.report;

import org.jspecify.annotations.NullMarked;
