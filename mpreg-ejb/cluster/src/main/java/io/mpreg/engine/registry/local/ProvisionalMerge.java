package io.mpreg.engine.registry.local;

import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Proposal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules by which a definition that was made outside the registry joins the one of its key.
 *
 * <p><b>Threads.</b> Used under the copy's lock.
 *
 * @param kinds the kinds by name, each with its rule for two values
 */
record ProvisionalMerge(LocalContent content, Map<String, DefinitionKind> kinds) {
    /** The limit of a definition's ids; the first one and the latest stay. */
    private static final int MAX_IDS = 16;

    /**
     * Returns a definition merged with that of its key; empty if it is deleted, or adds nothing.
     */
    Optional<Definition> merged(DefinitionKey key, Definition arriving) {
        Optional<Definition> present = content.find(key);
        return content.living(arriving)
                .map(alive -> present.map(known -> merge(key, known, alive)).orElse(alive))
                .filter(next -> present.filter(next::saysTheSame).isEmpty());
    }

    private Definition merge(DefinitionKey key, Definition present, Definition arriving) {
        List<Long> ids =
                new ArrayList<>(
                        Stream.concat(present.ids().stream(), arriving.ids().stream())
                                .distinct()
                                .toList());
        while (ids.size() > MAX_IDS) {
            ids.remove(1);
        }
        return new Definition(
                ids,
                present.version(),
                kinds.getOrDefault(key.kind(), DefinitionKind.of(key.kind()))
                        .merger()
                        .merge(present, arriving));
    }

    /** Returns the next part to import, whose proposal has about a size. Deletions go first. */
    ImportStep nextImport(int bytes) {
        List<Long> deleted =
                content.deleted.all().stream().limit(bytes / (2L * Long.BYTES)).toList();
        Map<DefinitionKey, Provisional> part = new LinkedHashMap<>();
        Map<DefinitionKey, Definition> writes = new LinkedHashMap<>();
        long room = deleted.size() < content.deleted.size() ? 0 : bytes;
        for (Iterator<Map.Entry<DefinitionKey, Provisional>> all =
                        content.provisional.entrySet().iterator();
                room > 0 && all.hasNext(); ) {
            Map.Entry<DefinitionKey, Provisional> one = all.next();
            Definition write = imported(one.getKey(), one.getValue()).orElse(null);
            if (write != null
                    && write.value().length > room
                    && !(writes.isEmpty() && deleted.isEmpty())) {
                break;
            }
            part.put(one.getKey(), one.getValue());
            if (write != null) {
                writes.put(one.getKey(), write);
                room -= 2L * Long.SIZE + one.getKey().key().length() + write.value().length;
            }
        }
        return new ImportStep(part, new Proposal(deleted, writes));
    }

    /* A definition that nobody else has changed meanwhile is replaced, so that removals from it count. */
    private Optional<Definition> imported(DefinitionKey key, Provisional mine) {
        Optional<Definition> theirs = content.findAgreed(key);
        return content.living(mine.definition())
                .map(
                        arriving ->
                                theirs.map(
                                                present ->
                                                        present.version() == mine.base()
                                                                ? new Definition(
                                                                        arriving.ids(),
                                                                        present.version(),
                                                                        arriving.value())
                                                                : merge(key, present, arriving))
                                        .orElse(arriving))
                .filter(next -> theirs.filter(next::saysTheSame).isEmpty());
    }
}
