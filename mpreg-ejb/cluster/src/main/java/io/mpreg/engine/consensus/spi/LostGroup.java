package io.mpreg.engine.consensus.spi;

import io.mpreg.engine.cluster.spi.Member;
import java.util.List;
import java.util.Optional;

/**
 * A group of replicas without a majority among the members.
 *
 * @param source the member with the latest replica; empty if none has one
 */
public record LostGroup(String id, Optional<Member> source, List<String> queues) {}
