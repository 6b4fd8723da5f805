package io.mpreg.engine.federation.rule;

import io.mpreg.api.Guarantee;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.engine.federation.protocol.RemoteCluster;

/**
 * The decision of a rule for one name and one target.
 *
 * @param name the name as the target calls it
 * @param current whether the target's summary is up to date; if not, the last three fields may be
 *     wrong
 * @param subscribed whether the target has a subscriber for the topic
 * @param bound whether it has a queue that is bound to the topic
 * @param queue whether it has a queue of that name
 */
public record Export(
        FederationRule rule,
        RemoteCluster target,
        String name,
        boolean current,
        boolean subscribed,
        boolean bound,
        boolean queue) {

    public String cluster() {
        return target.name();
    }

    /**
     * Returns whether a publication goes there. In doubt it does, unless it would be lost anyway.
     */
    public boolean wants(Guarantee guarantee) {
        return guarantee == Guarantee.FIRE_AND_FORGET
                ? subscribed || (!current && target.isReachable())
                : subscribed || bound || !current || guarantee == Guarantee.QUORUM;
    }
}
