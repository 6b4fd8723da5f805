package io.mpreg.api.federation;

/**
 * The clusters from which a cluster accepts links.
 *
 * @since 0.2
 */
public enum FederationMode {
    /** None. */
    STRICT_ISOLATION,
    /** The configured ones. */
    EXPLICIT_BRIDGING,
    /** Any, with a warning for those that are not configured. */
    PERMISSIVE
}
