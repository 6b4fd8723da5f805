/** The sagas of Temporal, through its Java SDK. */
@NullMarked
package io.mpreg.bench.workflow.temporal;

import org.jspecify.annotations.NullMarked;
