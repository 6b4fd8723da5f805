/**
 * The coverage summary of the engine. The build prints it after the unit and contract tests. Start
 * at {@link CoverageSummary}.
 */
@NullMarked
package io.mpreg.it.coverage;

import org.jspecify.annotations.NullMarked;
