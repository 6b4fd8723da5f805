/**
 * The output of the Maven build. The root pom compiles this package and loads it into Maven before
 * any module is built. Start at {@link io.mpreg.it.report.BuildReport}.
 */
@NullMarked
package io.mpreg.it.report;

import org.jspecify.annotations.NullMarked;
