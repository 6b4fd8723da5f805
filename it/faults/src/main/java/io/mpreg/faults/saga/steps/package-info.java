/**
 * The application whose beans are the steps of {@code sagas}. It runs in the servers, and uses no
 * other class of the checks. Start at {@link io.mpreg.faults.saga.steps.StepFunctions}.
 */
@NullMarked
package io.mpreg.faults.saga.steps;

import org.jspecify.annotations.NullMarked;
