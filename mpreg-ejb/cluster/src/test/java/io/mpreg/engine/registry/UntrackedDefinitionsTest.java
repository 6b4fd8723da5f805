package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Definitions;
import io.mpreg.engine.registry.state.Delta;
import io.mpreg.engine.registry.state.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The writes of a tenure, as every voter executes them. */
class UntrackedDefinitionsTest {

    private static final DefinitionKey A = new DefinitionKey("kind", "a");
    private static final DefinitionKey B = new DefinitionKey("kind", "b");

    private final Definitions state = new Definitions();
    private final List<DefinitionKey> refused = new ArrayList<>();

    private static Definition write(long version) {
        return new Definition(Definition.UNTRACKED, version, new byte[] {1});
    }

    @Test
    void oneOutdatedWriteRefusesAll() {
        state.execute(1, new Proposal(List.of(), Map.of(A, write(0))), refused::add);
        state.execute(2, new Proposal(List.of(), Map.of(A, write(0), B, write(0))), refused::add);

        assertThat(refused).containsExactlyInAnyOrder(A, B);
        assertThat(state.keys()).containsExactly(A);
    }

    @Test
    void aRemovalLeavesNoTombstoneAndSparesTheOthers() {
        state.execute(1, new Proposal(List.of(), Map.of(A, write(0), B, write(0))), refused::add);
        Delta delta =
                state.execute(
                        2,
                        new Proposal(
                                List.of(), Map.of(A, new Definition(List.of(), 1, new byte[0]))),
                        refused::add);

        assertThat(refused).isEmpty();
        assertThat(delta.deleted()).isEmpty();
        assertThat(delta.entries()).isEqualTo(Map.of(A, Optional.empty()));
        assertThat(state.keys()).containsExactly(B);
    }
}
