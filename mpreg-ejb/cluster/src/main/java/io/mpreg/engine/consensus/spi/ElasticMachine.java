package io.mpreg.engine.consensus.spi;

import java.util.List;
import java.util.Optional;

/** The machine of a group whose number of voters changes. While it leads, it chooses them. */
public interface ElasticMachine extends ReplicatedMachine {
    /**
     * Returns the voters that the group should have; empty while they must not change. It is called
     * in each tick of the leader, and after {@link Leadership#review}.
     *
     * @param voters the nodes of the committed voters, and the seat
     */
    Optional<VoterPlan> plan(List<String> voters);

    /**
     * The next state of a group.
     *
     * @param voters the nodes that are to vote
     * @param leaders those of them that may lead
     * @param seat the token of the seat that is to vote too; 0 for none
     */
    record VoterPlan(List<String> voters, List<String> leaders, long seat) {}
}
