package io.mpreg.engine.registry.voter;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Tenure;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Definitions;
import io.mpreg.engine.registry.state.Proposal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

/**
 * The tenure of a cluster's leader.
 *
 * @param current whether this node is current in the registry with an incarnation
 */
record LeaderTenure(RegistryLeader leader, Definitions state, LongPredicate current)
        implements Tenure {

    private static final byte[] NOTHING = new byte[0];

    @Override
    public boolean isValid() {
        return current.test(incarnation()) && leader.isLeading();
    }

    @Override
    public long incarnation() {
        return state.lineage().orElseThrow().incarnation();
    }

    @Override
    public Optional<Definition> find(DefinitionKind kind, String key) {
        return Optional.ofNullable(state.find(new DefinitionKey(kind.name(), key)));
    }

    @Override
    public List<String> keys(DefinitionKind kind) {
        return DefinitionKey.ofKind(kind, state.keys());
    }

    @Override
    public CompletableFuture<Boolean> commit(List<Write> writes) {
        Map<DefinitionKey, Definition> all = new LinkedHashMap<>();
        for (Write write : writes) {
            all.put(
                    new DefinitionKey(write.kind().name(), write.key()),
                    new Definition(
                            write.value().isPresent() ? Definition.UNTRACKED : List.of(),
                            write.read().map(Definition::version).orElse(0L),
                            write.value().orElse(NOTHING)));
        }
        try {
            return leader.commit(new Proposal(List.of(), all))
                    .handle(
                            (outcome, failure) -> {
                                if (failure != null) {
                                    throw failed(failure, true);
                                }
                                return outcome.refused().isEmpty();
                            });
        } catch (MpregException refused) {
            return CompletableFuture.failedFuture(
                    refused.code() == ErrorCode.UNAVAILABLE ? failed(refused, false) : refused);
        }
    }

    private static MpregException failed(Throwable cause, boolean uncertain) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                String.valueOf(cause.getMessage()),
                Map.of("uncertain", uncertain));
    }
}
