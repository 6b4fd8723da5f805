/**
 * The causes behind a cluster's alerts, each in words for an operator. The REST API gathers the
 * facts. Start at {@link io.mpreg.engine.admin.diagnosis.ClusterDiagnosis}.
 */
@NullMarked
package io.mpreg.engine.admin.diagnosis;

import org.jspecify.annotations.NullMarked;
