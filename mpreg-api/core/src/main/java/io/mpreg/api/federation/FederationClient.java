package io.mpreg.api.federation;

import java.util.List;

/**
 * The links and rules between this cluster and others. Any node of the cluster answers.
 *
 * <pre>{@code
 * mpreg.federation().put(FederationRule.of("strong", "quakes.strong.#").to("us"));
 * System.out.println(mpreg.federation().plan().text());
 * }</pre>
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 *
 * <p><b>Failure.</b> Changes fail with {@link io.mpreg.api.ErrorCode#FORBIDDEN} for a user without
 * the operator role, and with {@link io.mpreg.api.ErrorCode#CONFLICT} if federation is not
 * configured.
 *
 * @since 0.2
 */
public interface FederationClient {

    /** Returns the state and the statistics of the links. */
    FederationStatus status();

    /** Returns the rules in the order in which they apply. */
    List<FederationRule> rules();

    /**
     * Adds a rule, or replaces the one with its id. It holds on all nodes and survives restarts.
     *
     * @return whether the id is new
     * @throws io.mpreg.api.MpregRequestException if the rule is invalid, could circle, or has the
     *     id of a configured rule
     */
    boolean put(FederationRule rule);

    /**
     * Removes a rule that {@link #put} has added.
     *
     * @return whether it existed
     */
    boolean remove(String id);

    /** Returns the graph of clusters with its routes. */
    FederationPlan plan();

    /**
     * Opens the breaker of the link to a neighbour, which stays down until {@link #resetBreaker}.
     */
    void openBreaker(String cluster);

    /** Closes the breaker of the link to a neighbour, so that it connects again. */
    void resetBreaker(String cluster);
}
