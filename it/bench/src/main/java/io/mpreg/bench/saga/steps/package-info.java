/**
 * The application whose beans are the steps of {@code sagas}. It runs in the servers, and uses no
 * other class of the benchmarks. Start at {@link io.mpreg.bench.saga.steps.StepFunctions}.
 */
@NullMarked
package io.mpreg.bench.saga.steps;

import org.jspecify.annotations.NullMarked;
