/**
 * The earthquake desk: a sample application that publishes, keeps, enriches and counts a week of
 * real earthquakes and raises alerts. New users read it, and the contract suite deploys it. Start
 * at {@link io.mpreg.sample.desk.Desk}.
 */
@NullMarked
package io.mpreg.sample.desk;

import org.jspecify.annotations.NullMarked;
